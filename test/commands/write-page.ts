// `npm run docs`: writes docs/commands.md, the tables of docs/invariants.md and the command output in docs/first-evening.md.

import { readFileSync, writeFileSync } from 'node:fs';
import { invariantsPage } from '../invariants/page.ts';
import { replayed } from '../shell/tutorial/replay.ts';
import { commandsPage } from './reference-page.ts';

const docs = new URL('../../docs/', import.meta.url);
writeFileSync(new URL('commands.md', docs), commandsPage());
const invariants = new URL('invariants.md', docs);
writeFileSync(invariants, invariantsPage(readFileSync(invariants, 'utf8')));
const evening = new URL('first-evening.md', docs);
replayed(readFileSync(evening, 'utf8')).then((page) => writeFileSync(evening, page));
