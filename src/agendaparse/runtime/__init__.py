"""How a parse shares a process with its caller: time limits, exceptions, forks, memory and other programs."""
