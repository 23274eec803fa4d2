// A migration of saved sessions (migrations.ts). Once it is released, it must never change.

import { isRecord } from '../../simulation/model/is-record.ts';
import { type Fields, fieldsOf, listOf, mapOf, rowsOf, textOf } from './fields.ts';

/**
 * Since format 20, a database writes a file to its volume, and without one it needs a password. This gives that file to
 * the empty volumes of the databases that have run on a machine.
 */
export function markInitialisedVolumes(session: Fields): void {
  const world = fieldsOf(fieldsOf(session, 'swarm'), 'world');
  const programs = listOf(fieldsOf(world, 'memory'), 'programs');
  for (const [i, host] of rowsOf(fieldsOf(world, 'lasting'), 'hosts').entries()) {
    const disk = fieldsOf(host, 'disk');
    const files = [...mapOf(disk, 'synced').values(), ...rowsOf(disk, 'unsynced')].filter(isRecord);
    const records = files.flatMap((file) =>
      Array.isArray(file.records) ? file.records.filter(isRecord) : [],
    );
    const program = programs[i];
    const open = isRecord(program) && isRecord(program.state) ? program.state.volumes : undefined;
    for (const { source, key } of records.flatMap(dataFilesOf)) {
      for (const volume of records) {
        if (volume.kind !== 'volume' || !source.test(textOf(volume, 'name'))) continue;
        if (listOf(volume, 'entries').length === 0) Object.assign(volume, { entries: [[key, '']] });
        const entries = open instanceof Map ? open.get(volume.name) : undefined;
        if (entries instanceof Map && entries.size === 0) entries.set(key, '');
      }
    }
  }
}

/** For the record of a task or a container: the names that its data volume may have, and the file in it. */
function dataFilesOf(record: Fields): readonly { readonly source: RegExp; readonly key: string }[] {
  if (record.kind !== 'task' && record.kind !== 'container') return [];
  const spec =
    record.kind === 'task'
      ? fieldsOf(fieldsOf(fieldsOf(record, 'task'), 'spec'), 'container')
      : fieldsOf(record, 'config');
  const [, kind] =
    /(?:^|^docker\.io\/|(?:^|\/)library\/)(postgres|mysql|mariadb)(?:[:@]|$)/.exec(textOf(spec, 'image')) ??
    [];
  if (kind === undefined) return [];
  const moved = listOf(spec, 'env').findLast((entry) => String(entry).startsWith('PGDATA='));
  const folder = moved === undefined ? '/var/lib/postgresql/data' : String(moved).slice('PGDATA='.length);
  const file = kind === 'postgres' ? `${folder}/PG_VERSION` : '/var/lib/mysql/ibdata1';
  return rowsOf(spec, 'mounts').flatMap((mount) => {
    const target = textOf(mount, 'target').replace(/\/*$/, '/');
    if (!file.startsWith(target)) return [];
    const parts = textOf(mount, 'source').split(/\{\{.*?\}\}/);
    const pattern = parts.map((part) => part.replace(/\W/g, '\\$&')).join('.*');
    return { source: new RegExp(`^${pattern}$`), key: file.slice(target.length) };
  });
}
