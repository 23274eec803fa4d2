// Replaces old words in the keys and the properties of a stored `swarmlab.yml`.

import { currentProperty, type NewWords, oldWords } from '../../../lab/session/stored/old-words.ts';
import { isRecord } from '../../../simulation/model/is-record.ts';

/** @param yaml not validated yet. Whatever is malformed stays as it is */
export function currentSettings(yaml: unknown): unknown {
  const settings = withCurrentKeys(yaml, oldWords.settings);
  if (!isRecord(settings)) return settings;
  const { properties, images, accept } = settings;
  return {
    ...settings,
    ...(Array.isArray(properties) && { properties: properties.map(currentIfText) }),
    ...(isRecord(images) && {
      images: Object.fromEntries(
        Object.entries(images).map(([name, image]) => [name, withCurrentKeys(image, oldWords.imageSettings)]),
      ),
    }),
    ...(Array.isArray(accept) && { accept: accept.map(currentAcceptance) }),
  };
}

/** The subject of a caveat can be a property. */
function currentAcceptance(stored: unknown): unknown {
  const entry = withCurrentKeys(stored, oldWords.acceptanceSettings);
  return isRecord(entry) && 'subject' in entry ? { ...entry, subject: currentIfText(entry.subject) } : entry;
}

function currentIfText(value: unknown): unknown {
  return typeof value === 'string' ? currentProperty(value) : value;
}

/** Renames old keys. If both names are present, two lists are joined. Any other old key stays, and is rejected later. */
function withCurrentKeys(value: unknown, table: NewWords): unknown {
  if (!isRecord(value)) return value;
  const fields = new Map(Object.entries(value));
  for (const [oldKey, key] of table) {
    const [old, current] = [fields.get(oldKey), fields.get(key)];
    const areLists = Array.isArray(old) && Array.isArray(current);
    if (old === undefined || (current !== undefined && !areLists)) continue;
    fields.set(key, areLists ? [...current, ...old] : old);
    fields.delete(oldKey);
  }
  return Object.fromEntries(fields);
}
