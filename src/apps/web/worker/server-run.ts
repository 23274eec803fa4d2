// Receives the run of a server, line by line.

import type { MachineShape } from '../../../simulation/cluster/shape.ts';
import type { SwarmTypes } from '../../../simulation/cluster/types.ts';
import { decodeGraph } from '../../../simulation/sim/codec.ts';
import type { JournalEntry } from '../../../simulation/sim/event.ts';
import type { RunLine } from '../../serve/run-stream.ts';
import type { Base } from './run.ts';

/** What the page has received of a server's run. */
export interface ServerRun {
  readonly base: Base;
  /** All inputs of the run since `base`. */
  readonly entries: JournalEntry<SwarmTypes>[];
  machines: readonly MachineShape[];
  now: number;
}

/** Follows a run until the server stops. @param onWorld called at the start of each world */
export async function follow(address: string, onWorld: (served: ServerRun) => void): Promise<void> {
  const response = await fetch(address);
  if (!response.ok || response.body === null) throw new Error(`the server answers ${response.status}`);
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = '';
  let served: ServerRun | undefined;
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    const lines = (rest + part.value).split('\n');
    rest = lines.pop() ?? '';
    for (const text of lines) {
      const line: RunLine = JSON.parse(text);
      if (line.kind !== 'goes on') {
        const base: Base =
          line.kind === 'begins'
            ? { kind: 'cluster', beginning: line.beginning }
            : { kind: 'session', text: line.session };
        served = { base, entries: [], machines: [], now: 0 };
        onWorld(served);
      } else if (served !== undefined) {
        served.entries.push(...decodeGraph(line.entries));
        served.machines = line.machines;
        served.now = line.now;
      }
    }
  }
}
