package glomers.workbench.architecture.planted.cli;

record SomeFlag(Glomers glomers) {}
