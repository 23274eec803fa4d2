// Finds a machine, task or service by its name, where there are too many to see at once.

import { signal } from '@preact/signals';
import type { JSX } from 'preact';
import { services } from '../diagram/swarms.ts';
import { explain } from '../state/explanation.ts';
import { machines } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { serviceActions } from './actions.ts';
import { machineEntries } from './machine-menu.ts';
import { openMenu } from './menu.tsx';

const maxResults = 8;
const query = signal('');

interface Found {
  readonly name: string;
  readonly where: string;
  readonly open: (button: HTMLElement) => void;
}

function found(): readonly Found[] {
  const text = query.value.trim().toLowerCase();
  if (text === '') return [];
  const all: Found[] = [];
  const fits = (name: string) => name.toLowerCase().includes(text);
  for (const service of services.value) {
    if (fits(service.name))
      all.push({
        name: service.name,
        where: service.image,
        open: (at) => openMenu(at, service.name, () => serviceActions(service.id)),
      });
  }
  for (const { name, tasks } of machines.value) {
    if (all.length > 200) break;
    if (fits(name))
      all.push({
        name,
        where: texts.value.tasksOf('', tasks.length),
        open: (at) => openMenu(at, name, () => machineEntries(name)),
      });
    for (const task of tasks)
      if (fits(task.name))
        all.push({
          name: task.name,
          where: name,
          open: () => explain({ name: task.name, task: task.id }),
        });
  }
  // The exact name first, then those that begin with it.
  const rank = ({ name }: Found) =>
    name.toLowerCase() === text ? 0 : name.toLowerCase().startsWith(text) ? 1 : 2;
  return all.sort((a, b) => rank(a) - rank(b)).slice(0, maxResults);
}

export function Find(): JSX.Element {
  const t = texts.value;
  const results = found();
  return (
    <div class="stack tight">
      <label class="find">
        <input
          id="find"
          type="search"
          placeholder={t.find}
          aria-label={t.find}
          value={query.value}
          onInput={(event) => {
            query.value = event.currentTarget.value;
          }}
        />
        <kbd>/</kbd>
      </label>
      {query.value.trim() !== '' && (
        <ul class="found">
          {results.length === 0 && <li class="soft">{t.nothingFound}</li>}
          {results.map(({ name, where, open }) => (
            <li key={`${name} ${where}`}>
              <button type="button" class="try" onClick={(event) => open(event.currentTarget)}>
                <b>{name}</b> <span class="soft">{where}</span>
              </button>
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}
