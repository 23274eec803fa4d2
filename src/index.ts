// The main entry point of the library: `runScenario`, and the types of scenarios and the lab object.

export type { ApiObject, ClusterRequest, MachineRequest, SwarmContent } from './lab/api/cluster.ts';
export type { VolumeOptions, VolumeView } from './lab/api/cluster-volume.ts';
export type { ImageScript, LogScript } from './lab/api/image.ts';
export type { Lab } from './lab/api/lab.ts';
export type { LinkOptions } from './lab/api/link.ts';
export type { ServiceView } from './lab/api/listings.ts';
export type { LoadBalancer, LoadBalancerOptions } from './lab/api/load-balancer.ts';
export type { LogOptions } from './lab/api/logs.ts';
export type { NodeOptions, Operator } from './lab/api/operator.ts';
export type { HealthOptions, RestartOptions, ServiceOptions, UpdateOptions } from './lab/api/options.ts';
export type {
  RaftHarness,
  RaftHarnessOptions,
  RaftNode,
  RaftStage,
  RaftStageOptions,
} from './lab/api/raft-harness.ts';
export { type RealSwarm, readRealSwarm } from './lab/api/real-swarm/cluster.ts';
export type { Outcome, Scenario } from './lab/api/scenario.ts';
export type { Reply, RequestOptions, Traffic, TrafficOptions } from './lab/api/traffic.ts';
export { Refusal, Rejection, ScenarioFailure } from './lab/base/failure.ts';
export type {
  Decider,
  Explanation,
  ExplanationLink,
  Facts,
  FilterCheck,
  NodeRow,
  Remedy,
  Root,
  Rule,
  Suggestion,
} from './lab/explain/explanation.ts';
export { explanationText } from './lab/explain/text.ts';
export type { LogEntryView } from './lab/observe/raft/log.ts';
export type { StoryKind, StoryLine } from './lab/observe/story/story.ts';
export type { ContainerView, NodeView, TaskView } from './lab/observe/views.ts';
export type { Volume } from './lab/observe/volume.ts';
export { type RunOptions, runScenario } from './tools/run/scenario.ts';
