// `swarmlab serve`: serves the engines of a simulated swarm to real docker clients.

import { exitCodes } from '../../lab/base/exit-codes.ts';
import { asUsageError, ScenarioFailure, UsageError } from '../../lab/base/failure.ts';
import { parseProperty } from '../../lab/properties/conditions/parse.ts';
import { propertyFailureText } from '../../lab/properties/failure.ts';
import { Session } from '../../lab/session/session.ts';
import { simulatorErrorText } from '../../lab/session/simulator-error.ts';
import { withEngine } from '../../lab/setup/cluster.ts';
import { print, printError } from '../../tools/io/output.ts';
import type { OutputFile } from '../../tools/io/output-file.ts';
import { loadSession, messageOf, saveSession, sessionOutput } from '../../tools/io/session-file.ts';
import { swarmFromFile } from '../../tools/io/swarm-file.ts';
import type { Assumption } from '../../tools/project/assumptions.ts';
import { caveatLines } from '../../tools/report/caveats.ts';
import type { EngineAddress } from '../../tools/run/client.ts';
import { caveatsMember } from '../../tools/sweep/caveats.ts';
import { judgeSession } from '../../tools/sweep/judge-session.ts';
import type { CaveatOptions } from '../../tools/sweep/review.ts';
import { reportMissingPaths } from '../serve/missing-paths.ts';
import { dockerHost, SwarmServer } from '../serve/swarm-server.ts';
import { caveatOptionsOf, shownCaveats } from './caveat-flags.ts';
import { deferSignals, untilStopped } from './ending.ts';
import type { SwarmFlags } from './options.ts';

export interface ServeFlags extends SwarmFlags, Pick<CaveatOptions, 'strict' | 'failOn'> {
  readonly port: number;
  /** The address to listen on. Default: loopback. */
  readonly host: string;
  readonly backToBack?: boolean;
  readonly property?: readonly string[];
  readonly machinePorts?: boolean;
  readonly json?: boolean;
  /** A stack file, a folder or its `swarmlab.yml`, which is deployed first. */
  readonly project?: string | undefined;
}

interface Served {
  readonly session: Session;
  readonly guesses: readonly Assumption[];
  readonly caveatOptions: CaveatOptions;
}

interface Addresses {
  readonly main: EngineAddress;
  /** The `DOCKER_HOST` of each machine that has a port of its own. */
  readonly machines: Readonly<Record<string, string>>;
}

/** Serves until a signal, and returns the exit code. */
export async function serveCommand(flags: ServeFlags): Promise<number> {
  let served: Served;
  let save: OutputFile | undefined;
  try {
    save = sessionOutput(flags.save);
    served = await openSession(flags);
  } catch (error) {
    if (!(error instanceof ScenarioFailure)) throw error;
    printError(error.message);
    return error instanceof UsageError ? exitCodes.usage : exitCodes.failed;
  }
  const { session } = served;
  reportMissingPaths(session, printError);
  const { speed, host, json = false } = flags;
  const server = new SwarmServer(session, {
    speed,
    backToBack: flags.backToBack,
    stallRemedy: 'Let it pass by sending `sleep 10` to POST /lab/shell, or serve with --speed 1.',
    host,
    hasMachinePorts: json || flags.machinePorts === true,
  });
  let addresses: Addresses;
  try {
    addresses = { main: await server.listen(flags.port), machines: await server.hosts() };
  } catch (error) {
    await server.close();
    printError(listenFailure(flags, error));
    return 1;
  }
  // Handle signals before printing the addresses: a program may send one as soon as it has read them.
  deferSignals();
  if (json) printAddresses(addresses);
  else announce(session, addresses, flags);
  const failure = await Promise.race([server.failure, untilStopped()]);
  await server.close();
  if (failure !== undefined) printBug(failure.error, session);
  // Save the session first, because computing the verdicts advances time and repairs faults.
  if (flags.save !== undefined && !json) print('');
  const isSaved = save === undefined || saveSession(session, save, 'serve', json ? printError : print);
  const isPassed = failure === undefined && reportVerdicts(served, json);
  return isSaved && isPassed ? exitCodes.passed : exitCodes.failed;
}

function printBug(error: unknown, session: Session): void {
  printError(
    simulatorErrorText(error, session) ?? `internal error, which is a bug in swarmlab: ${messageOf(error)}`,
  );
}

/** @returns whether the session has passed */
function reportVerdicts({ session, guesses, caveatOptions }: Served, json: boolean): boolean {
  const { digest } = session.swarm.world;
  const { passed, verdicts, caveats, problems, warnings } = judgeSession(session, caveatOptions, guesses);
  for (const failure of session.properties.failures) printError(propertyFailureText(failure));
  if (json) print(JSON.stringify({ passed, verdicts, digest, ...caveatsMember(caveats) }));
  else {
    for (const { property, verdict } of verdicts)
      if (verdict === 'held') print(`the property ${JSON.stringify(property)} held`);
    if (verdicts.length > 0 || !passed)
      for (const line of caveatLines(shownCaveats(caveats, caveatOptions))) printError(line);
  }
  for (const line of [...warnings, ...problems.map(({ message }) => message)]) printError(line);
  return passed;
}

async function openSession(flags: ServeFlags): Promise<Served> {
  const { seed, managers, workers, from, fresh = false, project, load, property = [] } = flags;
  const properties = property.map((line) => asUsageError(() => parseProperty(line)));
  const cluster = from === undefined ? { managers, workers } : swarmFromFile(from).cluster;
  const session = new Session({ seed, cluster: withEngine(cluster, flags.engine), fresh });
  if (load !== undefined) loadSession(session, load);
  if (project === undefined) for (const each of properties) session.properties.add(each, true);
  const guesses =
    project === undefined ? [] : (await import('./enter-project.ts')).enterProject(session, project, flags);
  // Without a project, the accepted caveats come from `swarmlab.yml` in the current folder.
  return { session, guesses, caveatOptions: await caveatOptionsOf(project ?? '.', flags) };
}

function listenFailure({ host, port }: ServeFlags, error: unknown): string {
  const code = error instanceof Error && 'code' in error ? error.code : undefined;
  if (code === 'EADDRINUSE') return `port ${port} on ${host} is already in use: choose another with --port`;
  if (code === 'EACCES')
    return `permission denied for port ${port} on ${host}: choose 1024 or higher with --port`;
  return `${host}:${port}: ${messageOf(error)}`;
}

function printAddresses({ main, machines }: Addresses): void {
  const host = dockerHost(main);
  print(JSON.stringify({ host, url: host.replace(/^tcp/, 'http'), machines }));
}

function announce({ swarm }: Session, { main, machines }: Addresses, flags: ServeFlags): void {
  const names = swarm.machines.map(({ name }) => name);
  const host = dockerHost(main);
  const address = host.replace('tcp://', '');
  const [first = ''] = names;
  const other = names.includes('worker1') ? 'worker1' : (names.at(-1) ?? first);
  print(`${names.length} engines, ${flags.fresh ? 'in no swarm yet' : 'one swarm'}: ${names.join(', ')}`);
  print(`\nTo talk to ${first} with docker:\n`);
  print(`    export DOCKER_HOST=${host}`);
  print(`\nTo create a context for each machine, as in \`docker --context ${other} ps\`:\n`);
  for (const name of names)
    print(`    docker context create ${name} --docker host=${machines[name] ?? `${host}/${name}`}`);
  print(`\nTo inject a fault: curl -d 'crash ${other}' ${address}/lab/command`);
  print(`To follow events:  curl -N ${address}/lab/story`);
  const pace =
    flags.speed === 0 ? 'Time is manual' : `Speed: ${flags.speed === 'max' ? 'max' : `${flags.speed}x`}`;
  print(`\n${pace}. Press Ctrl-C to stop${flags.save === undefined ? '' : ` and save to ${flags.save}`}.`);
}
