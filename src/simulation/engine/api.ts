// The JSON types of the Engine API. They are derived from the schemas of Go's types in api/.

export type * from './api/common.ts';
export type * from './api/container.ts';
export type * from './api/container-spec.ts';
export type * from './api/event.ts';
export type * from './api/file.ts';
export type * from './api/host-config.ts';
export type * from './api/image.ts';
export type * from './api/info.ts';
export type * from './api/network.ts';
export type * from './api/node.ts';
export type * from './api/service.ts';
export type * from './api/swarm.ts';
export type * from './api/system.ts';
export type * from './api/task.ts';
export type * from './api/volume.ts';
