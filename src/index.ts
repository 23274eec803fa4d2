// The main entry point of the library: `runScenario`, and the types of scenarios and the lab object.

export { Refusal, Rejection, ScenarioFailure } from './base/failure.ts';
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
} from './explain/explanation.ts';
export { explanationText } from './explain/text.ts';
export type { ApiObject, ClusterRequest, MachineRequest, SwarmContent } from './lab/cluster.ts';
export type { VolumeOptions, VolumeView } from './lab/cluster-volume.ts';
export type { ImageScript, LogScript } from './lab/image.ts';
export type { Lab } from './lab/lab.ts';
export type { LinkOptions } from './lab/link.ts';
export type { ServiceView } from './lab/listings.ts';
export type { LoadBalancer, LoadBalancerOptions } from './lab/load-balancer.ts';
export type { LogOptions } from './lab/logs.ts';
export type { NodeOptions, Operator } from './lab/operator.ts';
export type { HealthOptions, RestartOptions, ServiceOptions, UpdateOptions } from './lab/options.ts';
export type {
  RaftHarness,
  RaftHarnessOptions,
  RaftNode,
  RaftStage,
  RaftStageOptions,
} from './lab/raft-harness.ts';
export { type RealSwarm, readRealSwarm } from './lab/real-swarm/cluster.ts';
export type { Outcome, Scenario } from './lab/scenario.ts';
export type { Reply, RequestOptions, Traffic, TrafficOptions } from './lab/traffic.ts';
export type { LogEntryView } from './observe/raft-log.ts';
export type { StoryKind, StoryLine } from './observe/story.ts';
export type { ContainerView, NodeView, TaskView } from './observe/views.ts';
export type { Volume } from './observe/volume.ts';
export { type RunOptions, runScenario } from './run/scenario.ts';
