// The main entry point of the library: `createLab`, `runScenario`, and the types of scenarios and the lab object.

export { type CreatedLab, createLab, type LabOptions } from './apps/library/create-lab.ts';
export { explanationText } from './apps/library/explanation-text.ts';
export type { LabProperty, MeasuredCondition } from './lab/api/custom-property.ts';
export type { FaultTiming } from './lab/api/faults.ts';
export type { Lab } from './lab/api/lab.ts';
export type { ServiceView } from './lab/api/listings.ts';
export type { LogOptions } from './lab/api/logs.ts';
export type { DeployOptions, NodeOptions, Operator } from './lab/api/operator.ts';
export type { HealthOptions, RestartOptions, ServiceOptions, UpdateOptions } from './lab/api/options.ts';
export type {
  RaftHarness,
  RaftHarnessOptions,
  RaftNode,
} from './lab/api/raft-harness.ts';
export type { Outcome, Scenario } from './lab/api/scenario.ts';
export { Rejection, ScenarioFailure } from './lab/base/failure.ts';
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
export type {
  ChangeEvent,
  CommitEvent,
  FaultEvent,
  LabEvent,
  LabEventKind,
  LabEvents,
  LeaderEvent,
  NodeEvent,
  TaskEvent,
  UpdateEvent,
} from './lab/observe/events/lab-event.ts';
export type { OutagePhases, Phase, PhaseKind } from './lab/observe/outages/phases.ts';
export type { RequestCounts } from './lab/observe/outages/recorder.ts';
export type { RequestOutage } from './lab/observe/outages/stream-outages.ts';
export type { LogEntryView } from './lab/observe/raft/log.ts';
export type { RaftStateView } from './lab/observe/raft/raft-state.ts';
export type { RequestOptions, TrafficOptions } from './lab/observe/request-sender.ts';
export type { StoryKind, StoryLine } from './lab/observe/story/story.ts';
export type { Reply, Traffic } from './lab/observe/traffic.ts';
export type { RaftMessageViewModel as RaftMessageView } from './lab/observe/view-model/view-model.ts';
export type { ContainerView, NodeView, TaskView } from './lab/observe/views.ts';
export type { Volume } from './lab/observe/volume.ts';
export type { ClockOptions } from './lab/operations/machine-faults.ts';
export type { MachineStatus, ServiceStatus, Status } from './lab/operations/questions.ts';
export type { DelayOptions, MessageOptions, RaftMessageType, RaftStep } from './lab/operations/raft.ts';
export type { NewMachineOptions } from './lab/operations/setup.ts';
export type { MeasuredOutage, Measurement } from './lab/properties/meter.ts';
export type { ApiObject, ClusterRequest, MachineRequest, SwarmContent } from './lab/setup/cluster.ts';
export type { VolumeOptions, VolumeView } from './lab/setup/cluster-volume.ts';
export type { ImageScript, LogScript } from './lab/setup/image.ts';
export type { LinkOptions } from './lab/setup/link.ts';
export type { LoadBalancer, LoadBalancerOptions } from './lab/setup/load-balancer.ts';
export type { ProgramScript } from './lab/setup/program.ts';
export { type RealSwarm, readRealSwarm } from './lab/setup/real-swarm/cluster.ts';
export type { TickOptions } from './lab/setup/ticks.ts';
export type { Availability, NodeState, TaskStateName, UpdateState } from './simulation/model/state.ts';
export { type RunOptions, runScenario } from './tools/run/scenario.ts';
