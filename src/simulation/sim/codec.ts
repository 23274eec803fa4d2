// Lossless JSON codec for graphs of plain data: Maps and Sets keep their order, shared objects stay shared,
// and frozen ones stay frozen. Every saved world passes through it, so it also checks that a world holds only
// plain data.

/**
 * A container: array, object, Map or Set. `f` marks a frozen one. A reference to container n is `[n]`; `[]`
 * is undefined.
 */
type Encoded = {
  a?: Value[];
  o?: [key: string, value: Value][];
  m?: [key: Value, value: Value][];
  s?: Value[];
  f?: 1;
};
type Value = string | number | boolean | null | [] | [number];

/** A data graph as JSON: container 0 is the root. */
export interface EncodedGraph<Data> {
  /** Phantom field that carries the type of the encoded data. Never set. */
  readonly of?: Data;
  readonly root: Value;
  readonly containers: readonly Encoded[];
}

/** Where a container was first found: its parent container and its key there. */
interface Visit {
  readonly object: object;
  readonly parent: Visit | undefined;
  readonly key: string;
}

/** The path from the root to a visited container, for error messages. */
function pathTo(visit: Visit | undefined): string {
  return visit === undefined ? '' : pathTo(visit.parent) + visit.key;
}

/**
 * Encodes plain data. As in JSON, -0 becomes 0, and an object without a prototype becomes an ordinary one.
 * @throws Error with the path of anything that is not plain data, such as a function, a class instance or NaN
 */
export function encodeGraph<Data>(root: Data): EncodedGraph<Data> {
  const numbers = new Map<object, number>();
  const visits: Visit[] = [];

  const value = (data: unknown, parent: Visit | undefined, key: string | number): Value => {
    if (data === undefined) return [];
    if (data === null || typeof data === 'string' || typeof data === 'boolean') return data;
    if (typeof data === 'number' && Number.isFinite(data)) return data === 0 ? 0 : data;
    const step = typeof key === 'number' ? `[${key}]` : parent === undefined ? key : `.${key}`;
    if (typeof data !== 'object') {
      throw new Error(`not plain data: ${typeof data} ${String(data)} at ${pathTo(parent)}${step}`);
    }
    let number = numbers.get(data);
    if (number === undefined) {
      number = numbers.size;
      numbers.set(data, number);
      visits.push({ object: data, parent, key: step });
    }
    return [number];
  };

  const container = (visit: Visit): Encoded => {
    const { object } = visit;
    if (Array.isArray(object)) return { a: Array.from(object, (item, i) => value(item, visit, i)) };
    if (object instanceof Map) {
      return {
        m: Array.from(object, ([key, item]) => [value(key, visit, 'key'), value(item, visit, String(key))]),
      };
    }
    if (object instanceof Set) return { s: Array.from(object, (item) => value(item, visit, 'member')) };
    const prototype: unknown = Object.getPrototypeOf(object);
    if (prototype !== Object.prototype && prototype !== null) {
      throw new Error(`not plain data: an instance of ${object.constructor.name} at ${pathTo(visit)}`);
    }
    return { o: Object.entries(object).map(([key, item]) => [key, value(item, visit, key)]) };
  };

  const encodedRoot = value(root, undefined, 'world');
  const containers: Encoded[] = [];
  for (let next = visits[0]; next !== undefined; next = visits[containers.length]) {
    const encoded = container(next);
    if (Object.isFrozen(next.object)) encoded.f = 1;
    containers.push(encoded);
  }
  return { root: encodedRoot, containers };
}

/**
 * Whether an encoded graph is complete. Containers are numbered in order of discovery, so the numbering
 * reveals a missing or unreferenced container.
 */
export function isCompleteGraph({ root, containers }: EncodedGraph<unknown>): boolean {
  let seen = 0;
  const inOrder = (encoded: Value): boolean => {
    const number = Array.isArray(encoded) ? encoded[0] : undefined;
    if (number === seen) seen += 1;
    return number === undefined || number < seen;
  };
  return (
    inOrder(root) &&
    containers.every(
      ({ a, o, m, s }, i) =>
        i < seen &&
        (a ?? s ?? []).every(inOrder) &&
        (o ?? []).every(([, item]) => inOrder(item)) &&
        (m ?? []).every(([key, item]) => inOrder(key) && inOrder(item)),
    ) &&
    seen === containers.length
  );
}

/**
 * Decodes a graph. It does not validate the data, so callers must validate external input first.
 * @param transform applied to the decoded data before frozen objects are frozen again
 */
export function decodeGraph<Data>(graph: EncodedGraph<Data>, transform?: (data: Data) => Data): Data {
  const objects = graph.containers.map((encoded): object => {
    if (encoded.a) return [];
    if (encoded.m) return new Map();
    if (encoded.s) return new Set();
    return {};
  });
  const value = (encoded: Value): unknown => {
    if (!Array.isArray(encoded)) return encoded;
    const number = encoded[0];
    return number === undefined ? undefined : objects[number];
  };
  for (const [i, encoded] of graph.containers.entries()) {
    const object = objects[i];
    if (Array.isArray(object)) for (const item of encoded.a ?? []) object.push(value(item));
    else if (object instanceof Map)
      for (const [key, item] of encoded.m ?? []) object.set(value(key), value(item));
    else if (object instanceof Set) for (const item of encoded.s ?? []) object.add(value(item));
    else if (object !== undefined)
      for (const [key, item] of encoded.o ?? []) setOwn(object, key, value(item));
  }
  // The only cast of the codec: a decoded graph has the type of the graph that was encoded.
  const decoded = value(graph.root) as Data;
  const data = transform === undefined ? decoded : transform(decoded);
  for (const [i, encoded] of graph.containers.entries()) if (encoded.f) Object.freeze(objects[i]);
  return data;
}

/** Sets a property also if its name has a special meaning in JavaScript, such as `__proto__`. */
function setOwn(object: object, key: string, value: unknown): void {
  if (key !== '__proto__') Reflect.set(object, key, value);
  else Object.defineProperty(object, key, { value, writable: true, enumerable: true, configurable: true });
}
