// External load balancers, with what their health checks have found about each backend.

import type { JSX } from 'preact';
import type { BalancerViewModel } from '../../../../lab/observe/view-model/view-model.ts';
import { Term } from '../panels/term.tsx';
import { namedClass } from '../state/lesson.ts';
import { swarm } from '../state/world.ts';
import { texts } from '../texts/texts.ts';

/** Of more backends than this, only those that are down are named. */
const maxBackends = 12;

export function Balancers(): JSX.Element {
  return (
    <>
      {swarm.value?.balancers?.map((balancer) => (
        <Balancer key={balancer.name} {...balancer} />
      ))}
    </>
  );
}

function Balancer({ name, port, isUp, backends }: BalancerViewModel): JSX.Element {
  const t = texts.value;
  const isMany = backends.length > maxBackends;
  const shown = isUp ? backends.filter((each) => !isMany || !each.isUp).slice(0, maxBackends) : [];
  const up = backends.filter((each) => each.isUp).length;
  return (
    <ul class="chips balancer" aria-label={`${t.balancer} ${name}`}>
      <li>
        <Term of="balancer">{t.balancer}</Term>
      </li>
      <li class={`chip ${namedClass(name)}`} data-balancer={name}>
        <b>{name}</b>:{port} {!isUp && <span class="alarm">{t.balancerDown}</span>}
      </li>
      {isUp && isMany && <li class="backend">{`${t.count(up, backends.length)} ${t.backendStates.up}`}</li>}
      {shown.map(({ machine, port, isUp }) => (
        <li key={`${machine}:${port}`} class={`backend ${isUp ? '' : 'alarm'}`}>
          {machine}:{port} <b>{t.backendStates[isUp ? 'up' : 'down']}</b>
        </li>
      ))}
    </ul>
  );
}
