import {
  BLUE_STEEL,
  DEVICE_WIDTH,
  drawChassis,
  drawRaisedPanel,
  drawRecessedPanel,
  drawVents,
  getCommonSvgDefs,
  type MetalPalette,
  RACK_UNIT_MM,
  TEAL_STEEL,
  VIOLET_STEEL,
  WARM_GRAY,
} from './metal.ts';
import {
  drawFibreChannelPort,
  drawLabelAnchor,
  drawLed,
  drawNamePlate,
  drawPowerInlet,
  drawRj45Port,
  drawRj45PortWithLeds,
} from './parts.ts';
import { drawRemovable } from './removable.ts';
import { createDrawing, line, rect, type ShapeTree, type SvgDrawing } from './svg.ts';

/** The cable lane along the bottom edge of a 1U device, in mm. */
const LANE_1U = { y: 35, room: 4 };

/** Draws the rear of a LAN switch, with 16 ports in groups of four and a power inlet on the right. */
export function drawLanSwitchRear(metal: MetalPalette = BLUE_STEEL): SvgDrawing {
  const sockets = Array.from({ length: 16 }, (_, index) => {
    const key = String(index + 1);
    const x = 112 + index * 18.6 + Math.floor(index / 4) * 4;
    return [drawLabelAnchor(key, x + 8.2, 6.8, 8.8), drawRj45PortWithLeds(key, x, 11, 16.4, 19.6, LANE_1U)];
  });
  return createDrawing(DEVICE_WIDTH, RACK_UNIT_MM - 1, getCommonSvgDefs(metal), [
    ...drawChassis(1),
    drawNamePlate(21, 3.2, 82, 28, false),
    drawRecessedPanel(108, 2, 318, 30.5, '#1d3145'),
    ...sockets,
    drawPowerInlet('psu1', 434, 10.5, 24, 20, LANE_1U),
    drawLabelAnchor('psu1', 446, 5.8, 7.4),
  ]);
}

/** Draws the name plate, the port panel and the two power inlets of a switch with redundant power supplies. */
function drawRedundantSwitch(metal: MetalPalette, recessColor: string, sockets: ShapeTree): SvgDrawing {
  return createDrawing(DEVICE_WIDTH, RACK_UNIT_MM - 1, getCommonSvgDefs(metal), [
    ...drawChassis(1),
    drawNamePlate(17, 3.2, 82, 28, false),
    drawRecessedPanel(101, 2, 315.5, 30.5, recessColor),
    sockets,
    ...['psu1', 'psu2'].map((key, index) => [
      drawPowerInlet(key, 418.5 + index * 23.5, 11.5, 21, 19, LANE_1U),
      drawLabelAnchor(key, 429 + index * 23.5, 6, 6.8),
    ]),
  ]);
}

/** Draws the rear of a core switch, with 24 ports in groups of eight. */
export function drawCoreSwitchRear(): SvgDrawing {
  const sockets = Array.from({ length: 24 }, (_, index) => {
    const key = String(index + 1);
    const x = 102.5 + index * 12.9 + Math.floor(index / 8) * 1.8;
    return [drawLabelAnchor(key, x + 6.1, 7.4, 7.6), drawRj45PortWithLeds(key, x, 13, 12.2, 17, LANE_1U)];
  });
  return drawRedundantSwitch(TEAL_STEEL, '#1d3145', sockets);
}

/** Draws the rear of a Fibre Channel switch with 16 ports in groups of four. */
export function drawLargeFcSwitchRear(): SvgDrawing {
  const sockets = Array.from({ length: 16 }, (_, index) => {
    const key = String(index + 1);
    const x = 103 + index * 19.3 + Math.floor(index / 4) * 1.4;
    return [
      drawLed(`link-${key}`, x + 2.6, 8, 1.8),
      drawLabelAnchor(key, x + 11.6, 7.6, 7.6),
      drawFibreChannelPort(key, x, 14.5, 18, 15, LANE_1U),
    ];
  });
  return drawRedundantSwitch(VIOLET_STEEL, '#2a2544', sockets);
}

/** Draws the rear of an eight-port Fibre Channel switch. A hub uses the same drawing in different colors. */
export function drawFcSwitchRear(metal: MetalPalette = VIOLET_STEEL, recessColor = '#2a2544'): SvgDrawing {
  const sockets = Array.from({ length: 8 }, (_, index) => {
    const key = String(index + 1);
    const x = 114 + index * 38 + Math.floor(index / 4) * 6;
    return [
      drawLed(`link-${key}`, x + 4, 7, 2.4),
      drawLabelAnchor(key, x + 14, 7, 8.8),
      drawLed(`act-${key}`, x + 24, 7, 2.4),
      drawFibreChannelPort(key, x, 12.5, 28, 18, LANE_1U),
    ];
  });
  return createDrawing(DEVICE_WIDTH, RACK_UNIT_MM - 1, getCommonSvgDefs(metal), [
    ...drawChassis(1),
    drawNamePlate(21, 3.2, 82, 28, false),
    drawRecessedPanel(108, 2, 316, 30.5, recessColor),
    ...sockets,
    drawPowerInlet('psu1', 434, 10.5, 24, 20, LANE_1U),
    drawLabelAnchor('psu1', 446, 5.8, 7.4),
  ]);
}

/** Draws the rear of an eight-port hub. */
export function drawHubRear(): SvgDrawing {
  const sockets = Array.from({ length: 8 }, (_, index) => {
    const key = String(index + 1);
    const x = 122 + index * 32;
    return [
      drawLed(`link-${key}`, x + 1.5, 7, 2.4),
      drawLabelAnchor(key, x + 11, 7, 8.8),
      drawLed(`act-${key}`, x + 20.5, 7, 2.4),
      drawRj45Port(key, x, 12, 22, 18, LANE_1U),
    ];
  });
  return createDrawing(DEVICE_WIDTH, RACK_UNIT_MM - 1, getCommonSvgDefs(WARM_GRAY), [
    ...drawChassis(1),
    drawNamePlate(21, 3.2, 82, 28, false),
    drawRecessedPanel(112, 2, 272, 30.5, '#474b46'),
    ...sockets,
    drawVents(392, 8, 34, 24, 'slots'),
    drawPowerInlet('psu1', 434, 10.5, 24, 20, LANE_1U),
    drawLabelAnchor('psu1', 446, 5.8, 7.4),
  ]);
}

/** Draws the front of a switch or hub, which has its power supplies but no ports. */
export function drawNetworkDeviceFront(metal: MetalPalette, supplyCount: 1 | 2 = 1): SvgDrawing {
  const supplies = Array.from({ length: supplyCount }, (_, index) => {
    const [key, x] = [`psu${index + 1}`, 24 + index * 77];
    return drawRemovable(
      key,
      [x, 6, 72, 30],
      [
        drawRaisedPanel(x, 6, 72, 30),
        drawVents(x + 4, 10, 26, 22),
        drawLed(key, x + 37, 15, 2.8),
        drawLabelAnchor(key, x + 56, 15, 9),
        rect(x + 34, 26, 33, 5, { rx: 2.4, fill: '#9b3550' }),
      ],
    );
  });
  return createDrawing(DEVICE_WIDTH, RACK_UNIT_MM - 1, getCommonSvgDefs(metal), [
    ...drawChassis(1),
    supplies,
    supplyCount === 1 ? drawVents(104, 8, 70, 26) : [],
    drawVents(190, 8, 100, 26, 'slots'),
    drawVents(306, 8, 62, 26),
    drawNamePlate(378, 5, 82, 32, false),
    line(182, 8, 182, 34, '#000000', 1, 0.5),
    rect(298, 8, 1, 26, { fill: '#000000', 'fill-opacity': 0.5 }),
  ]);
}
