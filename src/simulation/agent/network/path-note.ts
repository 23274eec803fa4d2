// The decisions that a node makes about a request. No message shows them, so they are reported to watchers.

/** `id` and `route` are those of the request, and `container` is a container's key. */
export type PathNote = {
  readonly kind: 'request.path';
  readonly id: number;
  readonly route: readonly string[];
} & (
  | {
      /** A container sends it, for the first time or again. */
      readonly step: 'sent';
      readonly container: string;
      /** The key of the request that the container is serving, if it makes this one for it. */
      readonly served: string | undefined;
      /** A name or an address. */
      readonly to: string;
      readonly port: number;
      /** Undefined if the name does not resolve. */
      readonly address: string | undefined;
      /** Undefined if nothing on the container's networks has the address. */
      readonly networkId: string | undefined;
      /** The machine that has the address instead. */
      readonly machine: string | undefined;
    }
  /** `balancer` is a key of `NetworkState.balancers`. */
  | { readonly step: 'balanced'; readonly balancer: string; readonly taskId: string }
  /** `container` is undefined if none has the address. */
  | { readonly step: 'delivered'; readonly container: string | undefined; readonly isAccepted: boolean }
  | { readonly step: 'stopped'; readonly reason: StopReason }
);

export type StopReason =
  /** The service has no task that takes new connections. */
  | 'no task'
  /** The node knows no container with the address. */
  | 'unknown address'
  /** The kernel has forgotten the connection. */
  | 'unknown connection'
  /** The client's address is inside the subnet of an overlay network. */
  | 'subnet overlap';
