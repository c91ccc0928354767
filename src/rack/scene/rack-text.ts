import type { CableKind, DeviceDisplayStatus, PartKind, PartLedState, PortLedState } from '#rack/model';

/** Keys in the `rack` translation namespace for text that is drawn on the canvas. */
export type RackTextKey =
  | `status.${DeviceDisplayStatus}`
  | `side.${'front' | 'rear'}`
  | `cable.${CableKind}`
  | `link.${PortLedState}`
  | `lcd.${'load' | 'watts' | 'runtime'}`
  | `part.${Exclude<PartKind, 'cable'>}`
  | `led.${PartLedState}`
  | `cart.${'tray' | 'tag'}`
  | 'bays.spare'
  | `tip.${'led' | 'linkLed' | 'empty' | 'tagged' | 'dragPart' | 'dragItem' | 'breaker' | 'tray' | 'title' | 'pager'}`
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
