package glomers.workbench.service;

import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A built-in service, such as a key-value store, that handles requests from nodes one at a time.
 * Confined to the event-loop thread.
 */
@FunctionalInterface
interface Service {
  /**
   * Handles a request.
   *
   * @param client the node that sent the request
   * @param request the request's body
   * @return the reply's body, without message ids; empty if the request type is not supported
   */
  Optional<ObjectNode> handle(String client, JsonNode request);
}
