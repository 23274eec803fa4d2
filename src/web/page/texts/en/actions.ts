// English texts of suggestions and menus.

export const actionsTexts = {
  deeds: {
    createWeb: 'Run five web servers',
    scale: (service: string, to: number) => `Run ${to} tasks of ${service}`,
    crashLeader: 'Take the leader’s power away',
    crash: 'Lose power',
    crashMachine: (machine: string) => `Take the power of ${machine} away`,
    restart: (machine: string) => `Give ${machine} its power back`,
    isolate: 'Cut from the others',
    heal: 'Mend every cut',
    freeze: 'Freeze',
    resume: (machine: string) => `Let ${machine} go on`,
    drain: 'Take no more tasks',
    drainMachine: 'Empty a machine for maintenance',
    activate: (machine: string) => `Let ${machine} take tasks again`,
    badImage: 'Update to an image that fails',
    update: 'Update to a newer image',
    load: (service: string) => `Send requests to ${service}`,
    rollback: (service: string) => `Go back to the former ${service}`,
    remove: (service: string) => `Remove ${service}`,
    kill: 'Kill its program',
    tasks: 'List its tasks',
    logs: 'Read its logs',
    initSwarm: 'Begin a swarm',
    why: (subject: string) => `Why is ${subject} as it is?`,
  },
};
