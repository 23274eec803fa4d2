// Jobs of the `swarmlab` command. Each call is a new process, whose startup is subtracted.

import { equal, match } from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseUsage, usageFlags } from '../cli-run.ts';
import { apiSetup, consumerStack, linesOf, releases, scalingLesson, upTo } from './inputs.ts';
import type { Job } from './job.ts';

interface Call {
  /** The arguments, separated by spaces. */
  readonly line: string;
  readonly input?: string;
  /** Default: 0. */
  readonly exitCode?: number;
  readonly prints: RegExp;
}

interface Session {
  /** The text of each file in the current folder. */
  readonly files?: Readonly<Record<string, string>>;
  readonly calls: readonly Call[];
}

/** Makes the calls in a new folder, and returns the CPU time of each in seconds. */
function secondsOf({ files = {}, calls }: Session): number[] {
  const cwd = mkdtempSync(join(tmpdir(), 'swarmlab-bench-'));
  const env = { ...process.env, NODE_OPTIONS: '', LANG: 'C', XDG_STATE_HOME: cwd };
  try {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
    return calls.map(({ line, input = '', exitCode = 0, prints }) => {
      const args = [...usageFlags, resolve('dist/cli.js'), ...line.split(' ')];
      const { status, stdout, stderr, output } = spawnSync(process.execPath, args, {
        cwd,
        env,
        input,
        encoding: 'utf8',
        stdio: ['pipe', 'pipe', 'pipe', 'pipe'],
        maxBuffer: 2 ** 28,
      });
      equal(status, exitCode, (stdout + stderr).slice(-2_000));
      match(stdout + stderr, prints);
      return parseUsage(output[3] ?? '').cpu;
    });
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

let startup: number | undefined;

/** The least time that the command takes for a script with one machine and no work. */
function startupSeconds(): number {
  const call = { line: 'run empty.sh', prints: /^/ };
  const files = { 'empty.sh': 'lab cluster --managers 1 --workers 0' };
  startup ??= Math.min(...secondsOf({ files, calls: [call, call, call] }));
  return startup;
}

function commandJob(name: string, size: number, session: (n: number) => Session): Job {
  return {
    name,
    size,
    run(n, stopwatch) {
      const times = secondsOf(session(n)).map((seconds) => seconds - startupSeconds());
      stopwatch.restart();
      for (const seconds of times) stopwatch.addChildProcess(seconds);
    },
  };
}

/** A job with one call, and one file that the call names. */
function fileJob(name: string, size: number, call: (n: number) => Call & { readonly text: string }): Job {
  return commandJob(name, size, (n) => {
    const { text, ...rest } = call(n);
    return { files: { [/\S+\.(?:sh|yml|md)/.exec(rest.line)?.[0] ?? '']: text }, calls: [rest] };
  });
}

const jobs = (n: number): string => linesOf(n, (i) => `docker service create -dq --name job${i} worker:1`);
const eventually = "lab property 'eventually api.running = 2'\n";
/** Only the time of the command's own process is measured. */
const fewFaults = '--processes 1 --seeds 1 --fault-kinds crash --targets workers --concurrent 1 --rounds 1';
const pinned = `docker service create -q --name db --constraint node.hostname==worker1 db:1
lab property 'db.running >= 1 within 1m'
`;

const features: readonly Job[] = [
  fileJob('run --html --chapters, with N updates', 15, (n) => ({
    text: releases(n),
    line: 'run a.sh --chapters --html a.html',
    prints: new RegExp(`api:${n}`),
  })),
  commandJob('run --plan --trace with N updates, and its replay', 15, (n) => ({
    files: { 'a.sh': releases(n) },
    calls: [
      { line: 'run a.sh --plan a.json --trace a.jsonl', prints: /api/ },
      { line: 'run a.json --explain api', prints: new RegExp(`api:${n}`) },
    ],
  })),
  fileJob('run --export, with N updates', 15, (n) => ({
    text: releases(n) + eventually,
    line: 'run a.sh --export real.sh',
    prints: /real\.sh/,
  })),
  fileJob('run --seeds --measure, with N seeds', 15, (n) => ({
    text: `${apiSetup}lab crash worker1; sleep 60`,
    line: `run a.sh --seeds 1..${n} --measure api.running>=2`,
    prints: new RegExp(`${n} seeds`),
  })),
  fileJob('run with N times --set', 20, (n) => ({
    text: `${jobs(n)}lab wait converged; echo "$(docker service ls | grep -c 2/2) scaled"`,
    line: ['run a.sh', ...upTo(n).map((i) => `--set job${i}.replicas=2`)].join(' '),
    prints: new RegExp(`${n} scaled`),
  })),
  fileJob('campaign --vary, with N values', 2, (n) => ({
    text: apiSetup + eventually,
    line: `campaign a.sh --vary api.restart-delay=${upTo(n).map((i) => `${i}s`)} ${fewFaults}`,
    prints: new RegExp(`${n}s`),
  })),
  fileJob('campaign of N services', 3, (n) => ({
    text: `${apiSetup}${jobs(n)}lab property 'eventually all converged'`,
    line: 'campaign a.sh --seeds 1..3 --fault-kinds crash,isolate --processes 1',
    prints: /converged/,
  })),
  fileJob('tolerance with N seeds', 2, (n) => ({
    text: apiSetup,
    line: `tolerance a.sh --up-to 1 --require 1 --seeds 1..${n} --processes 1`,
    prints: /tolerat/i,
  })),
  fileJob('check of N services', 2, (n) => ({
    text: consumerStack(n),
    line: 'check jobs.yml --fail-on error --sarif a.sarif --html a.html',
    prints: /PASSED/,
  })),
  commandJob('shell with N lines, saved and loaded', 60, (n) => ({
    calls: [
      { line: 'shell --speed max --save a.json', input: jobs(n), prints: /^/ },
      { line: 'shell --load a.json', input: 'docker service ls', prints: new RegExp(`job${n}`) },
    ],
  })),
  fileJob('learn --check, with N seeds', 4, (n) => ({
    text: scalingLesson(),
    line: `learn --check a.md --seeds 1..${n}`,
    prints: /a\.md/,
  })),
  fileJob('learn --check of a lesson with N services', 5, (n) => ({
    text: scalingLesson(jobs(n)),
    line: 'learn --check a.md --seeds 1',
    prints: /a\.md/,
  })),
  fileJob('learn, with N commands of the learner in one step', 6, (n) => ({
    text: scalingLesson(),
    line: 'learn a.md',
    input: `${linesOf(n, (i) => `docker service update -d --label-add try=${i} api`)}docker service scale -d api=2\n\n`,
    prints: /one more task/,
  })),
];

const mistakes: readonly Job[] = [
  fileJob('run that fails after N updates', 6, (n) => ({
    text: `${releases(n)}${pinned}lab crash worker1; sleep 120`,
    line: 'run a.sh',
    exitCode: 1,
    prints: /db\.running >= 1/,
  })),
  fileJob('run with a wait that cannot end, beside N services', 20, (n) => ({
    text: `${jobs(n)}docker service create --name api --constraint node.labels.zone==esat api:0`,
    line: 'run a.sh',
    exitCode: 1,
    prints: /node\.labels\.zone/,
  })),
  fileJob('campaign that finds a pinned service beside N others', 3, (n) => ({
    text: jobs(n) + pinned,
    line: 'campaign a.sh --seeds 1 --bail --processes 1',
    exitCode: 1,
    prints: /worker1/,
  })),
  fileJob('check of an invalid stack file with N services', 200, (n) => ({
    text: consumerStack(n, '  web: { image: nginx, deploy: { replcas: 2 } }'),
    line: 'check jobs.yml',
    exitCode: 1,
    prints: /replcas/,
  })),
];

export const commandJobs: readonly Job[] = [...features, ...mistakes];
