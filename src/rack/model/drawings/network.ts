import {
  BLUE_STEEL,
  chassis,
  DEVICE_WIDTH,
  getCommonSvgDefs,
  type MetalPalette,
  RACK_UNIT_MM,
  recessedPanel,
  VIOLET_STEEL,
  vents,
  WARM_GRAY,
} from './metal.ts';
import {
  fibreChannelPort,
  labelAnchor,
  led,
  namePlate,
  powerInlet,
  rj45Port,
  rj45PortWithLeds,
} from './parts.ts';
import { createDrawing, type Drawing, line, rect } from './svg.ts';

/** Cables run along the bottom edge of a 1U device. */
const LANE_1U = { y: 35, room: 4 };

/** Draws the rear of a LAN switch, with 16 ports in groups of four and a power inlet on the right. */
export function lanSwitchRear(): Drawing {
  const sockets = Array.from({ length: 16 }, (_, index) => {
    const key = String(index + 1);
    const x = 112 + index * 18.6 + Math.floor(index / 4) * 4;
    return [labelAnchor(key, x + 8.2, 6.8, 8.8), rj45PortWithLeds(key, x, 11, 16.4, 19.6, LANE_1U)];
  });
  return createDrawing(DEVICE_WIDTH, RACK_UNIT_MM - 1, getCommonSvgDefs(BLUE_STEEL), [
    ...chassis(1),
    namePlate(21, 3.2, 82, 28, false),
    recessedPanel(108, 2, 318, 30.5, '#1d3145'),
    ...sockets,
    powerInlet('psu1', 434, 10.5, 24, 20, LANE_1U),
    labelAnchor('psu1', 446, 5.8, 7.4),
  ]);
}

/** Draws the rear of an eight-port Fibre Channel switch. A hub uses the same drawing in different colors. */
export function fcSwitchRear(metal: MetalPalette = VIOLET_STEEL, recessColor = '#2a2544'): Drawing {
  const sockets = Array.from({ length: 8 }, (_, index) => {
    const key = String(index + 1);
    const x = 114 + index * 38 + Math.floor(index / 4) * 6;
    return [
      led(`link-${key}`, x + 4, 7, 2.4),
      labelAnchor(key, x + 14, 7, 8.8),
      led(`act-${key}`, x + 24, 7, 2.4),
      fibreChannelPort(key, x, 12.5, 28, 18, LANE_1U),
    ];
  });
  return createDrawing(DEVICE_WIDTH, RACK_UNIT_MM - 1, getCommonSvgDefs(metal), [
    ...chassis(1),
    namePlate(21, 3.2, 82, 28, false),
    recessedPanel(108, 2, 316, 30.5, recessColor),
    ...sockets,
    powerInlet('psu1', 434, 10.5, 24, 20, LANE_1U),
    labelAnchor('psu1', 446, 5.8, 7.4),
  ]);
}

/** Draws the rear of an eight-port hub. */
export function hubRear(): Drawing {
  const sockets = Array.from({ length: 8 }, (_, index) => {
    const key = String(index + 1);
    const x = 122 + index * 32;
    return [
      led(`link-${key}`, x + 1.5, 7, 2.4),
      labelAnchor(key, x + 11, 7, 8.8),
      led(`act-${key}`, x + 20.5, 7, 2.4),
      rj45Port(key, x, 12, 22, 18, LANE_1U),
    ];
  });
  return createDrawing(DEVICE_WIDTH, RACK_UNIT_MM - 1, getCommonSvgDefs(WARM_GRAY), [
    ...chassis(1),
    namePlate(21, 3.2, 82, 28, false),
    recessedPanel(112, 2, 272, 30.5, '#474b46'),
    ...sockets,
    vents(392, 8, 34, 24, 'slots'),
    powerInlet('psu1', 434, 10.5, 24, 20, LANE_1U),
    labelAnchor('psu1', 446, 5.8, 7.4),
  ]);
}

/** Draws the front of a switch or hub, which has no ports. */
export function networkDeviceFront(metal: MetalPalette): Drawing {
  return createDrawing(DEVICE_WIDTH, RACK_UNIT_MM - 1, getCommonSvgDefs(metal), [
    ...chassis(1),
    vents(24, 8, 150, 26),
    vents(190, 8, 100, 26, 'slots'),
    vents(306, 8, 62, 26),
    namePlate(378, 5, 82, 32, false),
    line(182, 8, 182, 34, '#000000', 1, 0.5),
    rect(298, 8, 1, 26, { fill: '#000000', 'fill-opacity': 0.5 }),
  ]);
}
