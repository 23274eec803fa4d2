// just-bash for browsers. Its browser build exports neither `parse` nor `serialize`, so both use `transform`.

import type { ScriptNode } from 'just-bash';
import { Bash } from 'just-bash/browser';

export * from 'just-bash/browser';

const reader = new Bash();
const writer = new Bash();
let written: ScriptNode | undefined;
writer.registerTransformPlugin({ name: 'given', transform: ({ ast }) => ({ ast: written ?? ast }) });

export function parse(text: string): ScriptNode {
  return reader.transform(text).ast;
}

export function serialize(ast: ScriptNode): string {
  written = ast;
  return writer.transform('').script;
}
