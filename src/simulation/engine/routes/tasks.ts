// The routes that inspect and list tasks.

import { isDirty } from '../../manager/orchestrator/dirty.ts';
import type { Kind, Network, Records, Task } from '../../model/objects.ts';
import { TaskState, taskStateName } from '../../model/state.ts';
import { fullTaskName } from '../../model/task-name.ts';
import type { Reader } from '../../store/reader.ts';
import { task as taskType } from '../api/task.ts';
import {
  checkFilterKeys,
  type Filters,
  matchesLabels,
  matchesPrefix,
  parseFilters,
  valuesFor,
} from '../encoding/filters.ts';
import { encodeAs } from '../encoding/json.ts';
import { cachedJson, cachedJsonList } from '../encoding/json-cache.ts';
import { RequestFailure } from '../failure.ts';
import type { Fiber } from '../fiber.ts';
import { findService, findTask } from '../lookup.ts';
import { type Engine, queryTables, type RecordLists, requireManager } from '../node.ts';
import { jsonList, type Reply, type Route, type RouteCall, typedJson } from '../route.ts';
import { toTask } from '../wire/task.ts';
import { taskLogs } from './logs.ts';
import { findNode } from './nodes.ts';

export const taskRoutes: readonly Route[] = [
  { method: 'GET', path: '/tasks', handle: list },
  { method: 'GET', path: '/tasks/{}', handle: inspect },
  { method: 'GET', path: '/tasks/{}/logs', handle: taskLogs },
];

function byId<R extends { readonly id: string }>(records: readonly R[]): ReadonlyMap<string, R> {
  return new Map(records.map((record) => [record.id, record]));
}

const accepted = ['name', 'id', 'label', 'service', 'node', 'desired-state', '_up-to-date', 'runtime'];

/** Longer lists are not cached by record: the Raft log would keep the JSON alive for every version of each task. */
const maxCachedTasks = 100;

function* list(engine: Engine, { query }: RouteCall): Fiber<Reply> {
  const filters = parseFilters(query);
  requireManager(engine);
  const tables = yield* queryTables(engine, 'task', 'service', 'node', 'network');
  checkFilterKeys(filters, accepted);
  const serviceIds = valuesFor(filters, 'service').map((key) => findService(key, tables.service).id);
  const nodeIds = valuesFor(filters, 'node').map((key) => findNode(key, tables.node).id);
  const states = valuesFor(filters, 'desired-state')
    .filter((word) => word !== '')
    .map(desiredState);
  const services = byId(tables.service);
  const reader = readerOf(tables);
  const found = tables.task.filter((task) => {
    const service = services.get(task.serviceId);
    return (
      (serviceIds.length === 0 || serviceIds.includes(task.serviceId)) &&
      (nodeIds.length === 0 || nodeIds.includes(task.nodeId)) &&
      (states.length === 0 || states.includes(task.desiredState)) &&
      (!filters.has('name') || matchesPrefix(filters, 'name', fullTaskName(task))) &&
      matchesPrefix(filters, 'id', task.id) &&
      matchesLabels(filters, 'label', task.serviceAnnotations.labels) &&
      (!filters.has('_up-to-date') || (service !== undefined && !isDirty(reader, service, task))) &&
      matchesRuntime(filters, task)
    );
  });
  const networks = byId(tables.network);
  const { view } = engine;
  const encode = (task: Task): string => encodeAs(taskType, toTask(task, networks, view));
  const inputs = [view.calendar, view.pidOffset, ...tables.network];
  if (found.length > maxCachedTasks) return jsonList(cachedJsonList(engine.swarm, found, inputs, encode));
  return jsonList(found.map((task) => cachedJson(task, inputs, () => encode(task))));
}

/** Network attachments are listed only on request. */
function matchesRuntime(filters: Filters, { spec }: Task): boolean {
  const values = valuesFor(filters, 'runtime');
  if (spec.attachment !== undefined) return values.includes('attachment');
  return values.length === 0 || values.includes('container');
}

function desiredState(word: string): TaskState {
  const state = Object.values(TaskState).find((each) => taskStateName(each) === word.toLowerCase());
  if (state === undefined) throw new RequestFailure(500, `Invalid desired-state filter: '${word}'`);
  return state;
}

function* inspect(engine: Engine, { params: [key = ''] }: RouteCall): Fiber<Reply> {
  const { task, network } = yield* queryTables(engine, 'task', 'network');
  return typedJson(taskType, toTask(findTask(key, task), byId<Network>(network), engine.view));
}

/** Adapts the tables in a manager's reply to the store's `Reader` interface. */
function readerOf(tables: RecordLists): Reader {
  const list = <K extends Kind>(kind: K): readonly Records[K][] => tables[kind];
  return {
    list,
    get: (kind, id) => list(kind).find((record) => record.id === id),
    findByName: (kind, name) => list(kind).find(({ spec }) => spec.name.toLowerCase() === name.toLowerCase()),
    tasksOfService: (serviceId) => tables.task.filter((task) => task.serviceId === serviceId),
    tasksOfNode: (nodeId) => tables.task.filter((task) => task.nodeId === nodeId),
    tasksOfSlot: (serviceId, slot) =>
      tables.task.filter((task) => task.serviceId === serviceId && task.slot === slot),
  };
}
