// The requests that create and start an exec.

import { consoleSize } from './host-config.ts';
import { bool, optional, slice, struct, text } from './schema.ts';

export const execOptions = struct('container.ExecOptions', {
  User: text,
  Privileged: bool,
  Tty: bool,
  ConsoleSize: optional(consoleSize),
  AttachStdin: bool,
  AttachStderr: bool,
  AttachStdout: bool,
  Detach: bool,
  DetachKeys: text,
  Env: slice(text),
  WorkingDir: text,
  Cmd: slice(text),
});

export const execStartOptions = struct('container.ExecStartOptions', {
  Detach: bool,
  Tty: bool,
  ConsoleSize: optional(consoleSize),
});
