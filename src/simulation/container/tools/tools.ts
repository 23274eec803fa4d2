// The programs that are simulated in containers, apart from the shell.

import { clientTools } from './connection.ts';
import { copier, ls, mkdir, rm, touch } from './file-tools.ts';
import { filters } from './filters.ts';
import { ifconfig, ip } from './interfaces.ts';
import { nslookup } from './names.ts';
import { ping } from './ping.ts';
import { date, echo, hello, hostname, id, printenv, printf, pwd, seq, whoami } from './print.ts';
import { env, interpreter, kill, sleep, sync, timeout } from './process-tools.ts';
import { bracket, test } from './test.ts';
import type { InstantTool, Tool } from './tool.ts';

/** The tools that a shell runs without starting a process. */
export const builtinTools: ReadonlyMap<string, InstantTool> = new Map(
  Object.entries({ true: () => 0, false: () => 1, echo, printf, pwd, kill, test, '[': bracket }),
);

export const tools: ReadonlyMap<string, Tool> = new Map([
  ...builtinTools,
  ...filters,
  ...clientTools,
  ['/hello', hello],
  ...['irb', 'node', 'php', 'python2', 'python3'].map((name) => [name, interpreter(name)] as const),
  ...Object.entries({
    date,
    env,
    hostname,
    id,
    ifconfig,
    ip,
    ls,
    mkdir,
    nslookup,
    ping,
    printenv,
    rm,
    seq,
    sleep,
  }),
  ...Object.entries({ sync, timeout, touch, whoami, cp: copier('cp'), mv: copier('mv') }),
]);
