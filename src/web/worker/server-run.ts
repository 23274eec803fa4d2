// Hears the run of a server, line by line. Waits for the network, so it belongs to the rim.

import type { MachineShape } from '../../cluster/shape.ts';
import type { SwarmTypes } from '../../cluster/types.ts';
import type { RunLine } from '../../serve/run-stream.ts';
import { decodeGraph } from '../../sim/codec.ts';
import type { JournalEntry } from '../../sim/event.ts';
import type { Base } from './run.ts';

/** What a page knows of a run that goes on elsewhere. */
export interface Heard {
  readonly base: Base;
  /** Every input of the run, from its beginning or from where it was told on. */
  readonly entries: JournalEntry<SwarmTypes>[];
  machines: readonly MachineShape[];
  now: number;
}

/** Follows a run until the server ends. @param begun told of each world, as soon as something of it is known */
export async function follow(address: string, begun: (heard: Heard) => void): Promise<void> {
  const response = await fetch(address);
  if (!response.ok || response.body === null) throw new Error(`the server answers ${response.status}`);
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = '';
  let heard: Heard | undefined;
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
        heard = { base, entries: [], machines: [], now: 0 };
        begun(heard);
      } else if (heard !== undefined) {
        heard.entries.push(...decodeGraph(line.entries));
        heard.machines = line.machines;
        heard.now = line.now;
      }
    }
  }
}
