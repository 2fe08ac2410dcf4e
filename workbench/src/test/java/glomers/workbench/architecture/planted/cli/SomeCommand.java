package glomers.workbench.architecture.planted.cli;

record SomeCommand(Glomers glomers, SomeFlag flag) {}
