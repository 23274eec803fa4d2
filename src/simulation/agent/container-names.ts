// Names for containers that were created without one, in Docker's style: `adjective_surname`.

import type { AgentContext } from './context.ts';
import type { AgentState } from './state.ts';

const adjectives =
  'bold brave busy calm clever eager gentle happy jolly keen kind lucid merry nimble quiet sharp steady swift vivid witty'.split(
    ' ',
  );
const surnames =
  'babbage bohr curie darwin dijkstra euler faraday fermi franklin gauss hamilton hopper kepler lamport liskov lovelace meitner noether shannon turing'.split(
    ' ',
  );

/** A name that no container of the machine has. After a collision a number is appended. */
export function generateName(context: AgentContext, { containers }: AgentState): string {
  const pick = (words: readonly string[]) =>
    words[context.random(`container-name/${context.host}`, words.length)];
  const taken = new Set([...containers.values()].map(({ config }) => config.name));
  const base = `${pick(adjectives)}_${pick(surnames)}`;
  let name = base;
  for (let number = 1; taken.has(name); number++) name = `${base}${number}`;
  return name;
}
