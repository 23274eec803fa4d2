// The saved-session file format: header, checksum and migration of older formats (docs/dev/determinism.md).

import { type SavedSwarm, Swarm } from '../../simulation/cluster/swarm.ts';
import { second } from '../../simulation/model/duration.ts';
import { sha256 } from '../../simulation/model/encoding/sha256.ts';
import { isRecord } from '../../simulation/model/is-record.ts';
import type { NotSimulatedEntry } from '../../simulation/model/not-simulated.ts';
import { decodeGraph, type EncodedGraph, encodeGraph, isCompleteGraph } from '../../simulation/sim/codec.ts';
import { ScenarioFailure } from '../base/failure.ts';
import { bareJson, formatNamedIn, memberOf, textBeforeJson } from '../base/json-text.ts';
import { release } from '../base/release.ts';
import { withSortedKeys } from '../base/sorted-keys.ts';
import type { StoryLine } from '../observe/story/story.ts';
import type { WorldSetup } from '../setup/world-setup.ts';
import { type Fields, fieldsOf, MissingField } from './fields.ts';
import { migrations } from './migrations.ts';
import type { PlanLine } from './plan/plan.ts';
import { currentLines } from './stored/current-commands.ts';
import { acceptedOldWords } from './stored/old-words.ts';

export interface SessionContent {
  readonly beginning: WorldSetup;
  readonly story: readonly StoryLine[];
  readonly swarm: SavedSwarm;
  /** The commands run in this world; absent in format 1. */
  readonly lines?: readonly PlanLine[];
  /** Absent if there was nothing, and before format 9. */
  readonly notSimulated?: readonly NotSimulatedEntry[];
  /** Absent unless the playground has saved the session, and before format 21. */
  readonly playground?: PlaygroundState;
}

/** What the playground adds to a session. Commands and the library do not restore it. */
export interface PlaygroundState {
  readonly workspace: Workspace;
  readonly isPaused: boolean;
  /** Whether `lines` has every command since the beginning, so that a plan can repeat the world. */
  readonly hasAllLines: boolean;
  /** The chapters that had ended, as JSON. Plans have the same format, and one reader converts both. */
  readonly narration?: string;
}

export interface Workspace {
  /** The files of the folder that all machines share. */
  readonly files: readonly { readonly path: string; readonly text: string; readonly mode: number }[];
  /** Without their passwords, because a simulated registry accepts any. */
  readonly logins: readonly {
    readonly machine: string;
    readonly registry: string;
    readonly username: string;
  }[];
}

/** The version of the format. Each migration leads from one to the next. */
export const formatVersion = migrations.length + 1;

/** Serializes a session. The checksum comes last, so a file without it is truncated. */
export function sessionText(content: SessionContent): string {
  const head = JSON.stringify({ swarmlab: 'session', version: formatVersion, release });
  return `${head.slice(0, -1)},"content":${JSON.stringify(content)},"checksum":"${checksumOf(content)}"}\n`;
}

/** It ignores the order of keys, which a formatter may change. */
function checksumOf(content: unknown): string {
  return sha256(JSON.stringify(withSortedKeys(content)) ?? '');
}

/** Up to this format, the checksum depended on the order of keys. */
const lastOrderedFormat = 17;
const headerOrder = ['swarmlab', 'version', 'release', 'content', 'checksum'];

/**
 * Whether the checksum shows that the content is unchanged. False if it cannot: format 1 has none, and that of an
 * earlier format is of no use once a formatter has moved the keys.
 * @throws ScenarioFailure if the content has changed
 */
function isVerified(file: Fields, version: number): boolean {
  if (version === 1) return false;
  const isOrdered = version <= lastOrderedFormat;
  const { content, checksum } = file;
  if (checksum === (isOrdered ? sha256(JSON.stringify(content) ?? '') : checksumOf(content))) return true;
  const keys = Object.keys(file);
  if (isOrdered && keys.length === headerOrder.length && keys.join() !== headerOrder.join()) return false;
  throw new ScenarioFailure('this saved session is damaged: its content does not match its checksum');
}

/** A loaded session, ready to run. */
export interface OpenSession extends Omit<SessionContent, 'swarm'> {
  readonly swarm: Swarm;
}

/** @throws ScenarioFailure if the text is not a session, is damaged or has a newer format */
export function openSession(text: string): OpenSession {
  const file = parse(text);
  if (!isRecord(file) || file.swarmlab !== 'session' || typeof file.version !== 'number') throw notSession();
  const { version } = file;
  if (version > formatVersion) {
    throw new ScenarioFailure(
      `this session was saved by swarmlab ${String(file.release)} in format ${version}; this is swarmlab ${release}, which reads formats up to ${formatVersion}: open it with a newer one`,
    );
  }
  // Format 1 had no `content` wrapper and no checksum.
  const content = version === 1 ? file : file.content;
  const isIntact = isVerified(file, version);
  try {
    const session = migrated(content, version);
    if (!isContent(session)) throw new MissingField('its beginning, its story or its swarm is missing');
    // Without a checksum, only a trial run shows whether the state is complete.
    if (!isIntact) Swarm.load(session.swarm).advance(30 * second);
    const lines = session.lines && acceptedOldWords(file.release) && currentLines(session.lines);
    return { ...session, ...(lines && { lines }), swarm: Swarm.load(session.swarm) };
  } catch (error) {
    if (error instanceof MissingField) {
      throw new ScenarioFailure(`this saved session is damaged: ${error.message}`);
    }
    if (!isIntact) {
      throw new ScenarioFailure('this saved session is damaged: parts of its world are missing');
    }
    const why = error instanceof Error ? error.message : String(error);
    throw new ScenarioFailure(`this session cannot be opened because of a bug in swarmlab: ${why}`);
  }
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    const bare = bareJson(text);
    if (bare !== text) return parse(bare);
    const misplaced = textBeforeJson(text);
    if (misplaced !== undefined) throw new ScenarioFailure(misplaced);
    // With sorted keys, the name of the format is near the end, and may be cut off.
    const isSorted = memberOf(text, 'checksum') !== undefined && memberOf(text, 'content') !== undefined;
    if (!isSorted && formatNamedIn(text) !== 'session') throw notSession();
    const hasEnd = /"(?:checksum":\s*"\w+"|version":\s*\d+|lastCommand":\s*\d+\s*\})\s*\}/.test(
      text.slice(-4_096),
    );
    throw new ScenarioFailure(
      hasEnd
        ? 'this saved session is damaged: it is not JSON; remove any text after its last }, or save it again'
        : 'this saved session is cut short: its end is missing',
    );
  }
}

function notSession(): ScenarioFailure {
  return new ScenarioFailure(
    'this is not a saved session: create one with `lab save` or `swarmlab serve --save`',
  );
}

/** Migrates the content to the current format. */
function migrated(content: unknown, version: number): unknown {
  if (version === formatVersion) return content;
  const session = { ...fieldsOf({ content }, 'content') };
  const { world } = fieldsOf(session, 'swarm');
  if (!isGraph(world) || !isCompleteGraph(world)) throw new MissingField('parts of its world are missing');
  const data = decodeGraph(world, (decoded) => {
    session.swarm = { ...fieldsOf(session, 'swarm'), world: decoded };
    for (const migrate of migrations.slice(version - 1)) migrate(session);
    return fieldsOf(fieldsOf(session, 'swarm'), 'world');
  });
  session.swarm = { ...fieldsOf(session, 'swarm'), world: encodeGraph(data) };
  return session;
}

function isGraph(value: unknown): value is EncodedGraph<Fields> {
  return isRecord(value) && Array.isArray(value.root) && Array.isArray(value.containers);
}

/** A shallow check: the checksum or the migrations have validated the rest. */
function isContent(value: unknown): value is SessionContent {
  return (
    isRecord(value) && isBeginning(value.beginning) && Array.isArray(value.story) && isRecord(value.swarm)
  );
}

/** Checks the fields that `lab seed` needs to recreate the world. */
function isBeginning(value: unknown): value is WorldSetup {
  return (
    isRecord(value) &&
    typeof value.seed === 'string' &&
    typeof value.fresh === 'boolean' &&
    isRecord(value.cluster) &&
    typeof value.cluster.managers === 'number'
  );
}
