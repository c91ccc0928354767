import type { CableKind, DeviceDisplayStatus, PortLedState } from '#rack/model';

/** Keys in the `rack` translation namespace for text that is drawn on the canvas. */
export type RackTextKey =
  | `status.${DeviceDisplayStatus}`
  | `side.${'front' | 'rear'}`
  | `cable.${CableKind}`
  | `link.${PortLedState}`
  | `lcd.${'load' | 'onBattery' | 'until'}`
  | 'plate.screen'
  | 'rack.title'
  | 'tip.port'
  | 'tip.device'
  | 'tip.closer'
  | 'tip.connection'
  | 'tip.free'
  | 'tip.connected'
  | 'tip.broken'
  | 'tip.console'
  | 'tip.power'
  | 'tip.systemDisk'
  | 'tip.holding'
  | 'tip.drop';

/** Translates canvas text. The application supplies it so that a language change can redraw the room. */
export type RackTranslator = (key: RackTextKey, values?: Readonly<Record<string, string | number>>) => string;
