import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { formatNumber } from '#i18n';
import type { CompiledLevel } from '#levels';
import { countLevelUsers } from './level-users.ts';
import { getSetupWithSolutionHardware, hasPrivateNetwork } from './target-setup.ts';
import { layOutTopology, TOPOLOGY_DIMENSIONS } from './topology-layout.ts';
import './topology.css';

const { node: NODE, gap: GAP, switch: SWITCH, array: ARRAY } = TOPOLOGY_DIMENSIONS;
const NODE_BOTTOM = NODE.y + NODE.height;
const MB_PER_GB = 1024;

/** A diagram of the topology that the trainee must build, generated from the level's setup. */
export function TopologyDiagram({ level }: { readonly level: CompiledLevel }) {
  const { t } = useTranslation(['briefing', 'common']);
  const plan = layOutTopology(getSetupWithSolutionHardware(level));
  const { width, names } = plan;
  const hasHeartbeats = hasPrivateNetwork(level, names.nodes);
  const userCount = useMemo(() => countLevelUsers(level), [level]);
  const users = t('briefing:users', { users: formatNumber(userCount) });
  const description = t(hasHeartbeats ? 'briefing:pictureLabel' : 'briefing:pictureLabelPublicOnly', {
    users,
    switches: names.switches.join(', '),
    nodes: names.nodes.join(', '),
    servers: names.servers.join(', '),
    arrays: names.arrays.join(', '),
  });
  const sizeText = (mb: number) =>
    mb < MB_PER_GB
      ? t('common:size.mb', { value: formatNumber(mb) })
      : t('common:size.gb', { value: formatNumber(mb / MB_PER_GB) });
  return (
    <figure className="topology">
      <svg viewBox={`0 0 ${width} ${TOPOLOGY_DIMENSIONS.height}`} role="img" aria-label={description}>
        <Users x={width / 2} text={users} />
        <Lines plan={hasHeartbeats ? plan : { ...plan, heartbeats: [] }} />
        <DeviceBox {...SWITCH} x={8} width={width - 16} name={names.switches.join(' · ')} kind="switch" />
        {plan.frame !== null && <ClusterOutline {...plan.frame} name={t('briefing:cluster')} />}
        {plan.frame !== null && names.storageSwitches.length > 0 && (
          <DeviceBox
            {...TOPOLOGY_DIMENSIONS.storageSwitch}
            {...plan.frame}
            name={names.storageSwitches.join(' · ')}
            kind="switch"
          />
        )}
        {plan.computers.map(({ name, x, isNode }) => (
          <DeviceBox key={name} {...NODE} x={x} name={name} kind={isNode ? 'node' : 'server'} />
        ))}
        {plan.arrays.map(({ name, x, disksMb }) => (
          <DeviceBox
            key={name}
            {...ARRAY}
            x={x}
            name={name}
            kind="array"
            note={disksMb.map(sizeText).join(' · ')}
          />
        ))}
      </svg>
      <ul className="topology-legend">
        <li data-kind="lan">{t('briefing:legend.public')}</li>
        {hasHeartbeats && <li data-kind="heartbeat">{t('briefing:legend.private')}</li>}
        {plan.arrays.length > 0 && <li data-kind="storage">{t('briefing:legend.storage')}</li>}
      </ul>
    </figure>
  );
}

function Lines({ plan }: { readonly plan: ReturnType<typeof layOutTopology> }) {
  const middle = plan.width / 2;
  const bend = 50;
  return (
    <>
      <path d={`M${middle} 46 V${SWITCH.y}`} className="topology-lan" />
      {plan.computers.map(({ name, x }) => (
        <path
          key={name}
          d={`M${x + NODE.width / 2} ${SWITCH.y + SWITCH.height} V${NODE.y}`}
          className="topology-lan"
        />
      ))}
      {plan.heartbeats.map((x) => (
        <path key={x} d={`M${x} ${NODE.y + NODE.height / 2} h${GAP}`} className="topology-heartbeat" />
      ))}
      {plan.paths.map(({ from, to }) => (
        <path
          key={`${from}.${to}`}
          d={`M${from} ${NODE_BOTTOM} C${from} ${NODE_BOTTOM + bend} ${to} ${ARRAY.y - bend} ${to} ${ARRAY.y}`}
          className="topology-storage"
        />
      ))}
    </>
  );
}

function ClusterOutline(props: { readonly x: number; readonly width: number; readonly name: string }) {
  return (
    <g className="topology-frame">
      <rect x={props.x - 9} y={NODE.y - 12} width={props.width + 18} height={NODE.height + 38} rx="9" />
      <text x={props.x + props.width / 2} y={NODE_BOTTOM + 18}>
        {props.name}
      </text>
    </g>
  );
}

/** A name that would be wider than its box is condensed. */
const CHARACTER_WIDTH = 9;

function DeviceBox(props: {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly name: string;
  readonly kind: 'switch' | 'server' | 'node' | 'array';
  readonly note?: string;
}) {
  const { x, y, width, height, kind, note } = props;
  const hasNote = note !== undefined && note !== '';
  return (
    <g data-kind={kind} className="topology-box">
      <rect x={x} y={y} width={width} height={height} rx="5" />
      {kind === 'switch' ? null : <circle cx={x + 14} cy={y + 15} r="4" className="topology-lamp" />}
      <text
        x={x + width / 2}
        y={y + height / 2 + (hasNote ? -3 : 5)}
        className="topology-name"
        {...(props.name.length * CHARACTER_WIDTH > width && {
          textLength: width - 8,
          lengthAdjust: 'spacingAndGlyphs',
        })}
      >
        {props.name}
      </text>
      {hasNote && (
        <text x={x + width / 2} y={y + height / 2 + 17} className="topology-note">
          {note}
        </text>
      )}
    </g>
  );
}

function Users({ x, text }: { readonly x: number; readonly text: string }) {
  return (
    <g className="topology-users">
      {[-22, 0, 22].map((dx) => (
        <path
          key={dx}
          d={`M${x + dx - 8} 24 a8 9 0 0 1 16 0 z M${x + dx - 5} 8 a5 5 0 1 0 10 0 a5 5 0 1 0 -10 0`}
        />
      ))}
      <text x={x} y="40" className="topology-name">
        {text}
      </text>
    </g>
  );
}
