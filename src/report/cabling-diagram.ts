// The diagram carries its own colors and sizes, so that it looks the same on a handout, in a form and in a file.
import { localizeEnumValue } from '#content';
import type { Translate } from '#i18n';
import type { Cabling, Link } from './cabling.ts';
import { type DeviceBox, layOutDiagram, SOCKET, type Wire } from './diagram-layout.ts';
import { type Html, html } from './html.ts';

const DOTTED = html`stroke-width="1.8" stroke-dasharray="0.1 4" stroke-linecap="round"`;
const strokes = {
  lan: html`stroke-width="1.2"`,
  crossover: html`stroke-width="1.2" stroke-dasharray="6 3"`,
  storage: html`stroke-width="3.5"`,
  planned: DOTTED,
};

type LineStyle = keyof typeof strokes;

const lineStyleOf = ({ kind, isPlanned }: Link): LineStyle =>
  isPlanned ? 'planned' : kind === 'lan' || kind === 'crossover' ? kind : 'storage';

const formatLink = ({ ends }: Link): string =>
  ends.map(({ device, port }) => `${device} ${port}`.trim()).join(' – ');

/** The reader's font can be wider than the layout expects. */
const MAX_CHARACTER_WIDTH = 10;

const condense = (width: number): Html => html` textLength="${width}" lengthAdjust="spacingAndGlyphs"`;

const drawLine = (style: LineStyle, points: string): Html =>
  html`<polyline data-line="${style}" points="${points}" fill="none" stroke="#000" ${strokes[style]}/>`;

/** Draws the hardware and its data cables without relying on color, followed by a legend. */
export function drawCabling(cabling: Cabling, translate: Translate): Html {
  const { width, height, boxes, wires } = layOutDiagram(cabling);
  const label = translate('handout:diagram.label', {
    devices: boxes.map(({ device }) => device.name).join(', '),
    links: wires.map(({ link }) => formatLink(link)).join('; '),
  });
  const legend = (Object.keys(strokes) as LineStyle[])
    .filter((style) => wires.some(({ link }) => lineStyleOf(link) === style))
    .map(
      (style) =>
        html`<li><svg viewBox="0 0 32 8" width="32" height="8" aria-hidden="true">${drawLine(style, '0,4 32,4')}</svg> ${translate(`handout:diagram.line.${style}`, {})}</li>`,
    );
  const shapes = [
    boxes.map((box) => drawDevice(box, translate)),
    wires.map(({ link, points }) =>
      drawLine(lineStyleOf(link), points.map(({ x, y }) => `${x},${y}`).join(' ')),
    ),
    wires.map(drawSockets),
  ];
  return html`<svg viewBox="-2 -2 ${width + 4} ${height + 4}" width="100%" font-size="11" role="img" aria-label="${label}">${shapes}</svg><ul class="handout-legend">${legend}</ul>`;
}

function drawDevice({ x, y, width, height, device, isComputer }: DeviceBox, translate: Translate): Html {
  const rack = translate('handout:diagram.rack', { rack: device.rack });
  // The choice of model is part of the task if the trainee must install the device.
  const model = isComputer || device.isPlanned ? '' : localizeEnumValue('model', device.model, translate);
  const [textX, middle] = [isComputer ? x + width / 2 : x + 6, y + height / 2];
  return html`<g class="handout-device" data-planned="${String(device.isPlanned)}" text-anchor="${isComputer ? 'middle' : 'start'}">
<rect x="${x}" y="${y}" width="${width}" height="${height}" rx="3" fill="${isComputer ? '#fff' : '#eee'}" stroke="#000" ${device.isPlanned ? DOTTED : strokes.lan}/>
<text x="${textX}" y="${middle - 2}"${isComputer && device.name.length * MAX_CHARACTER_WIDTH > width && condense(width - 8)}><tspan font-size="13" font-weight="600">${device.name}</tspan>${!isComputer && ` · ${rack}`}</text>
<text x="${textX}" y="${middle + 11}">${isComputer ? rack : model}</text></g>`;
}

function drawSockets({ link, sockets }: Wire): readonly Html[] {
  const { width, height } = SOCKET;
  return sockets.map(({ x, y }, index) => {
    const port = link.ends[index]?.port ?? '';
    const shape =
      port === ''
        ? html`<circle r="4"/>`
        : html`<rect x="${-width / 2}" y="${-height / 2}" width="${width}" height="${height}" fill="#fff" stroke="#000" ${strokes.lan}/>`;
    const fit = port.length > 4 && condense(width - 3);
    return html`<g transform="translate(${x} ${y})" font-size="10" text-anchor="middle">${shape}<text y="3.5"${fit}>${port}</text></g>`;
  });
}
