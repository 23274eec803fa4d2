// Reads what exported tests printed on the rig, and sums it up.

import { readdirSync, readFileSync } from 'node:fs';

export interface Recording {
  /** Such as `reboot-5.1`. */
  readonly name: string;
  /** When a drawn test was recorded. In seconds, as is `outage`. */
  readonly predicted: { readonly verdict: string; readonly shortest: number; readonly longest: number };
  readonly verdict: string;
  /** Not a number if the outage had not ended. */
  readonly outage: number;
  readonly hasWorkloadFailed: boolean;
}

const here = new URL('./', import.meta.url);

export const drawnNames = readdirSync(here).flatMap((file) => /^(.*\.\d+)\.txt$/.exec(file)?.[1] ?? []);

export function readRecording(name: string): Recording {
  const text = readFileSync(new URL(`${name}.txt`, here), 'utf8');
  const [, verdict = '', from, to] = /^search .*: (\w+), outages from (\S+) to (\S+) s$/m.exec(text) ?? [];
  const real = /^ {2}this swarm: +(.*)/m.exec(text)?.[1] ?? 'not tested';
  return {
    name,
    predicted: { verdict, shortest: Number(from), longest: Number(to) },
    verdict: real.replace(/,.*/, ''),
    outage: Number(/outage ([\d.]+) s/.exec(real)?.[1]),
    hasWorkloadFailed: /^the workload succeeds\n.*\n {2}this swarm: +violated/m.test(text),
  };
}

/** The figure at first sight, by the rule of README.md. */
export function summary(): readonly string[] {
  const all = drawnNames.filter((name) => name.endsWith('.1')).map(readRecording);
  const countOf = (test: (recording: Recording) => boolean): number => all.filter(test).length;
  return [
    ...all.map(
      ({ name, predicted: { verdict: ours, shortest, longest }, verdict, outage }) =>
        `${name}: predicted ${ours}, ${shortest} to ${longest} s; on the rig ${verdict}, ${outage} s`,
    ),
    `verdicts that held: ${countOf(({ predicted, verdict }) => predicted.verdict === verdict)} of ${all.length}`,
    `false passes: ${countOf(({ predicted, verdict }) => predicted.verdict === 'held' && verdict === 'violated')}`,
    `outages within the range: ${countOf(({ predicted, outage }) => outage >= predicted.shortest && outage <= predicted.longest)}`,
  ];
}
