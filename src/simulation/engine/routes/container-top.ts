// `GET /containers/ID/top`: a container's processes, as `ps` shows them on its machine (moby: daemon/top_unix.go).

import { type Container, shownArgvOf } from '../../agent/container.ts';
import { resolveUser } from '../../container/sessions.ts';
import { mainSession } from '../../container/system.ts';
import { strftime } from '../../text/calendar.ts';
import type { ProcessList } from '../api/container.ts';
import { findContainer, stateOf } from '../containers/local-containers.ts';
import { addRequestEvent } from '../events/events.ts';
import { containerEvent } from '../events/exec-events.ts';
import { NotSimulatedRequest } from '../failure.ts';
import { type Engine, instantOf, requireWritable } from '../node.ts';
import { json, type Reply, type RouteCall } from '../route.ts';
import { shownPid } from '../view.ts';
import { execPid, requireActive } from './exec.ts';

/** A process of a container. `pid` and `parent` are the IDs on the machine, not those inside the container. */
interface ListedProcess {
  readonly pid: number;
  readonly parent: number;
  readonly uid: number;
  readonly tty: boolean;
  readonly argv: readonly string[];
}

/** The PID of a container's containerd shim is this much lower than that of its first process. */
const shimDistance = 20;
const fullColumns = ['UID', 'PID', 'PPID', 'C', 'STIME', 'TTY', 'TIME', 'CMD'] as const;
const userColumns = [
  'USER',
  'PID',
  '%CPU',
  '%MEM',
  'VSZ',
  'RSS',
  'TTY',
  'STAT',
  'START',
  'TIME',
  'COMMAND',
] as const;

export function top(engine: Engine, { query, params: [key = ''] }: RouteCall): Reply {
  const local = findContainer(engine, key);
  const { container } = local;
  if (stateOf(container) !== 'paused') requireActive(container, key);
  const options = query.get('ps_args') || '-ef';
  const isFull = /^-(?:ef|fe)w*$/.test(options);
  if (!isFull && !/^-?w*auxw*$/.test(options))
    throw new NotSimulatedRequest(`ps ${options} is not simulated`, 'use -ef or aux');
  const start = strftime('%H:%M', instantOf(engine, container.startedAt));
  const Processes = processesOf(container).map(({ pid, parent, uid, tty, argv }) => {
    const [user, id] = [uid === 0 ? 'root' : String(uid), String(shownPid(engine.view, pid))];
    const [terminal, command] = [tty ? 'pts/0' : '?', argv.join(' ').replace(/\s+/g, ' ')];
    return isFull
      ? [user, id, String(shownPid(engine.view, parent)), '0', start, terminal, '00:00:00', command]
      : [user, id, '0.0', '0.0', '0', '0', terminal, 'S', start, '0:00', command];
  });
  requireWritable(engine);
  addRequestEvent(engine, containerEvent(engine, local, 'top'));
  const list: ProcessList = { Processes, Titles: isFull ? fullColumns : userColumns };
  return json(list);
}

export function processesOf(container: Container): readonly ListedProcess[] {
  const { pid: first, config, image, commands } = container;
  const shim = first - shimDistance;
  const all = [...(commands?.table.processes.values() ?? [])];
  const machinePid = (pid: number): number => {
    const { parent, session = mainSession } = commands?.table.processes.get(pid) ?? {};
    return parent === 0 && session.length === 64 ? execPid(session) : first + pid - 1;
  };
  const simulated = all.map(
    ({ pid, parent, session, user, program, argv = [`[${program.kind}]`] }): ListedProcess => {
      const adopter = pid === 1 || (parent === 0 && session !== mainSession) ? shim : first;
      return {
        pid: machinePid(pid),
        parent: commands?.table.processes.has(parent) ? machinePid(parent) : adopter,
        uid: user.uid,
        tty: commands?.table.sessions.get(session)?.stdin.pendingEnd !== undefined,
        argv,
      };
    },
  );
  // An entrypoint script of a well-known server replaces itself with its arguments.
  const shown = shownArgvOf(container);
  const argv = shown.length > 1 && /entrypoint/.test(shown[0] ?? '') && image.server ? shown.slice(1) : shown;
  const user = resolveUser(
    image.contents === 'unknown' ? undefined : image.contents,
    config.user || image.user,
  );
  const main = { pid: first, parent: shim, uid: user?.uid ?? 0, tty: config.tty, argv };
  const init = config.init ? [{ ...main, argv: ['/sbin/docker-init', '--', ...argv] }] : [];
  if (commands?.table.sessions.has(mainSession)) return [...init, ...simulated];
  return [...init, config.init ? { ...main, pid: first + 1, parent: first } : main, ...simulated];
}
