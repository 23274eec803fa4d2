// English messages for suggested fixes.

export const advice = {
  restartHosts: (hosts: string) => `Restart ${hosts}.`,
  resumeHosts: (hosts: string) => `Resume ${hosts}.`,
  repairNetwork: () => 'Repair the network.',
  openPort: (port: string, hosts: string) => `Open ${port} again on ${hosts}.`,
  forceNewCluster: () => 'If the other managers are lost permanently, recover the swarm',
  createDirectory: (template: string) => `Create the directory: ${template}.`,
  forceUpdate: () => 'Force an update',
  rollBack: () => 'Roll back to the previous version',
  attachNetwork: () => 'Attach the service to the network',
  workAroundBug: () => 'Work around the bug',
  rebalance: () => 'Rebalance with a rolling restart',
  activateNode: () => 'Activate the node',
  labelNode: () => 'Label the node',
  removeConstraint: () => 'Remove the constraint',
  lowerReservation: () => 'Lower the reservation',
  publishOtherPort: () => 'Publish another port',
  raiseMaxReplicas: () => 'Allow more replicas per node',
  scaleUp: () => 'Scale the service up',
  updateService: () => 'Update the service',
  setUpdateOrder: () => 'Change the update order',
  scaleDown: () => 'Scale the service down',
  lengthenMonitor: () => 'Set --update-monitor to more than the time that the tasks take to fail.',
  sendKeepalives: (minutes: number) =>
    `Send data on the connection every ${minutes} minutes, for example with TCP keepalive.`,
  raiseMtu: (bytes: number, hosts: string) => `Allow packets of ${bytes} bytes between ${hosts}.`,
};
