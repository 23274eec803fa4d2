// A swarm's networks, configs and secrets, with the services that use them.

import type { JSX } from 'preact';
import type { ObjectViewModel } from '../../../../lab/observe/view-model/view-model.ts';
import { Term } from '../panels/term.tsx';
import { namedClass } from '../state/lesson.ts';
import { texts } from '../texts/texts.ts';

const kinds = ['network', 'config', 'secret'] as const;
/** The most objects of one kind that are listed. */
const maxObjects = 4;
/** If services use the objects more often than this in total, each object shows only its number of users. */
const maxUsers = 6;

export function Objects({ objects }: { readonly objects: readonly ObjectViewModel[] }): JSX.Element {
  const t = texts.value;
  const isCrowded = objects.flatMap(({ users }) => users).length > maxUsers;
  const usersOf = ({ users }: ObjectViewModel): string => {
    if (users.length === 0) return t.unused;
    if (isCrowded) return t.usedBy(users.length);
    return users
      .map(({ service, virtualIp }) =>
        virtualIp === undefined ? service : t.withVirtualIp(service, virtualIp),
      )
      .join(t.comma);
  };
  return (
    <div class="objects">
      {kinds.map((kind) => {
        const own = objects.filter((each) => each.kind === kind).sort((a, b) => a.name.localeCompare(b.name));
        return own.length === 0 ? null : (
          <ul key={kind} class="chips" aria-label={t.objects[kind]}>
            <li>
              <Term of={kind}>{t.objects[kind]}</Term>
            </li>
            {own.slice(0, maxObjects).map((object) => (
              <li key={object.name} class={`chip ${namedClass(object.name)}`}>
                <b>{object.name}</b> {object.content !== undefined && <code>{object.content}</code>} ·{' '}
                {usersOf(object)}
              </li>
            ))}
            {own.length > maxObjects && <li>{t.moreTasks(own.length - maxObjects)}</li>}
          </ul>
        );
      })}
    </div>
  );
}
