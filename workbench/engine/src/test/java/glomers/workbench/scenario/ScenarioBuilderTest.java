package glomers.workbench.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class ScenarioBuilderTest {
  /** A scenario in which every setting differs from its default. */
  private static final Scenario UNUSUAL =
      ScenarioBuilder.of(Challenge.C3D)
          .nodes(3)
          .seconds(7)
          .rate(2.5)
          .concurrency(6)
          .latency(30, Latency.Distribution.UNIFORM)
          .topology(Topology.LINE)
          .topologyDelay(1_000_000_000)
          .interval(2)
          .repeatValues(0.5)
          .availability(0.75)
          .strict()
          .seed(11)
          .schedule(
              Schedule.of(
                  List.of(ScheduledOperation.broadcast(1, "n2", 5)),
                  List.of(new ScheduledFault(1, 2, Fault.sampled(FaultKind.LOSS, 20, 3)))))
          .build();

  @Test
  void a_copy_keeps_everything() throws Exception {
    Scenario usual = ScenarioBuilder.of(Challenge.NONE).build();
    for (RecordComponent component : Scenario.class.getRecordComponents()) {
      assertThat(component.getAccessor().invoke(UNUSUAL))
          .as("a new component, %s, belongs into this test", component.getName())
          .isNotEqualTo(component.getAccessor().invoke(usual));
    }
    assertThat(ScenarioBuilder.of(UNUSUAL).build()).isEqualTo(UNUSUAL);
  }

  @Test
  void another_seed_changes_nothing_else() {
    assertThat(UNUSUAL.withSeed(12).withSeed(11)).isEqualTo(UNUSUAL);
    assertThat(UNUSUAL.withSeed(12).seed()).isEqualTo(12);
  }

  @Test
  void the_default_concurrency_is_one_client_for_each_node() {
    assertThat(ScenarioBuilder.of(Challenge.C3B).nodes(7).build().concurrency()).isEqualTo(7);
  }

  /** The other bounds are in the tests of the flags. */
  @Test
  void what_is_no_number_is_refused() {
    for (UnaryOperator<ScenarioBuilder> setting :
        List.<UnaryOperator<ScenarioBuilder>>of(
            scenario -> scenario.seconds(Double.NaN),
            scenario -> scenario.interval(Double.NaN),
            scenario -> scenario.rate(Double.NaN))) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> setting.apply(ScenarioBuilder.of(Challenge.C3C)).build())
          .withMessageContaining(" must be ");
    }
  }
}
