import type { Disclosure } from '#cluster-view';
import type { World } from '#domain';
import type { DeskState } from '#rack/model';
import { describeOffice, listDesks } from './office-view.ts';
import './office.css';

const DESKS = 4;
const DESK_WIDTH = 26;

const screenMarks: Readonly<Record<DeskState, string>> = {
  empty: '',
  working: 'M15 11h6M15 14h4',
  frozen: 'M16 10l4 5M20 10l-4 5',
  calling: 'M16 10l4 5M20 10l-4 5M10 5V3q2.5-2 5 0v2',
  relieved: 'M15 12.5l2 2 4-4',
};

/** A row of desks that stays in view above a console. It is also the text alternative of the scene's office. */
export function SmallOffice({
  world,
  disclosure,
}: {
  readonly world: World;
  readonly disclosure: Disclosure;
}) {
  const desks = listDesks(world, DESKS);
  if (desks.length === 0) return null;
  return (
    <svg className="small-office" role="img" viewBox={`0 0 ${DESKS * DESK_WIDTH} 22`}>
      <title>{describeOffice(world, disclosure)}</title>
      {desks.map((state, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a desk is identified by its position
        <g key={index} data-state={state} transform={`translate(${index * DESK_WIDTH})`}>
          <path
            className="small-office-person"
            d="M6 6a3 3 0 1 0 .01 0zM1.5 20v-3a4.5 4.5 0 0 1 9 0v3zM0 20h25v1.5H0z"
          />
          <rect x="12.5" y="8" width="11" height="9" rx="1.5" />
          <path className="small-office-mark" d={screenMarks[state]} />
        </g>
      ))}
    </svg>
  );
}
