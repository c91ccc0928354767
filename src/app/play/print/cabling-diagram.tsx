import { useTranslation } from 'react-i18next';
import { localizeEnumValue } from '#content';
import { translate } from '#i18n';
import { type Cabling, type Link, listPowerFeeds } from './cabling.ts';
import { type DeviceBox, layOutDiagram, SOCKET, type Wire } from './diagram-layout.ts';

const LINE_STYLES = ['lan', 'crossover', 'storage', 'planned'] as const;

const lineStyleOf = ({ kind, isPlanned }: Link): (typeof LINE_STYLES)[number] =>
  isPlanned ? 'planned' : kind === 'lan' || kind === 'crossover' ? kind : 'storage';

const formatLink = ({ ends }: Link): string =>
  ends.map(({ device, port }) => `${device} ${port}`.trim()).join(' – ');

/** Draws a lab's hardware and data cables without relying on color, and lists its power cables. */
export function CablingDiagram({ cabling }: { readonly cabling: Cabling }) {
  const { t } = useTranslation('handout');
  const { width, height, boxes, wires } = layOutDiagram(cabling);
  const label = t('diagram.label', {
    devices: boxes.map(({ device }) => device.name).join(', '),
    links: wires.map(({ link }) => formatLink(link)).join('; '),
  });
  return (
    <figure className="handout-diagram">
      <svg viewBox={`-2 -2 ${width + 4} ${height + 4}`} role="img" aria-label={label}>
        {boxes.map((box) => (
          <Device key={box.device.name} box={box} />
        ))}
        {wires.map(({ link, points }) => (
          <polyline
            key={formatLink(link)}
            data-line={lineStyleOf(link)}
            points={points.map(({ x, y }) => `${x},${y}`).join(' ')}
          />
        ))}
        {wires.map((wire) => (
          <Sockets key={formatLink(wire.link)} wire={wire} />
        ))}
      </svg>
      <figcaption>
        <ul className="handout-legend">
          {LINE_STYLES.filter((style) => wires.some(({ link }) => lineStyleOf(link) === style)).map(
            (style) => (
              <li key={style}>
                <svg viewBox="0 0 32 8" aria-hidden="true">
                  <polyline data-line={style} points="0,4 32,4" />
                </svg>
                {t(`diagram.line.${style}`)}
              </li>
            ),
          )}
        </ul>
        <p>{t(`diagram.${cabling.view}`)}</p>
        {cabling.view !== 'design' &&
          listPowerFeeds(cabling).map(({ source, outlets }) => (
            <p key={source}>
              <strong>{t('diagram.power', { source })}</strong> {outlets.join(' · ') || t('diagram.unused')}
            </p>
          ))}
      </figcaption>
    </figure>
  );
}

function Device({ box }: { readonly box: DeviceBox }) {
  const { t } = useTranslation('handout');
  const { x, y, width, height, device, isComputer } = box;
  const rack = t('diagram.rack', { rack: device.rack });
  // The choice of model is part of the task if the trainee must install the device.
  const model = isComputer || device.isPlanned ? '' : localizeEnumValue('model', device.model, translate);
  const textX = isComputer ? x + width / 2 : x + 6;
  return (
    <g className="handout-device" data-computer={isComputer} data-planned={device.isPlanned}>
      <rect x={x} y={y} width={width} height={height} rx="3" />
      <text x={textX} y={y + height / 2 - 2}>
        <tspan className="handout-device-name">{device.name}</tspan>
        {!isComputer && ` · ${rack}`}
      </text>
      <text x={textX} y={y + height / 2 + 11}>
        {isComputer ? rack : model}
      </text>
    </g>
  );
}

function Sockets({ wire: { link, sockets } }: { readonly wire: Wire }) {
  return sockets.map(({ x, y }, index) => {
    const port = link.ends[index]?.port ?? '';
    return (
      <g key={`${x} ${y}`} className="handout-socket" transform={`translate(${x} ${y})`}>
        {port === '' ? <circle r="4" /> : <rect {...SOCKET} x={-SOCKET.width / 2} y={-SOCKET.height / 2} />}
        <text
          y="3.5"
          {...(port.length > 4 ? { textLength: SOCKET.width - 3, lengthAdjust: 'spacingAndGlyphs' } : {})}
        >
          {port}
        </text>
      </g>
    );
  });
}
