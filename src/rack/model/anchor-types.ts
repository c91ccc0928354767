import type { PortKind } from '#domain';

/** A rectangle, in millimeters. */
export interface RectMm {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** The position of a port in a device drawing. */
export interface PortAnchor extends RectMm {
  readonly portKind: PortKind;
  /**
   * The vertical position of the cable's horizontal run below the labels, in mm from the device's top edge.
   */
  readonly laneY: number;
  /** The space below `laneY` that is available for more cables within the device, in mm. */
  readonly laneRoom: number;
}

/** The center and radius of an LED in a device drawing. */
export interface LedAnchor {
  readonly x: number;
  readonly y: number;
  readonly r: number;
}

/** The center and font size of a printed label. */
export interface LabelAnchor {
  readonly x: number;
  readonly y: number;
  readonly size: number;
}

/** The anchors on one side of a device, by key (such as `nic1`, `link-nic1`, `name` or `power`). */
export interface DrawingAnchors {
  readonly ports: Readonly<Record<string, PortAnchor>>;
  readonly leds: Readonly<Record<string, LedAnchor>>;
  readonly labels: Readonly<Record<string, LabelAnchor>>;
  readonly slots: Readonly<Record<string, RectMm>>;
  readonly hits: Readonly<Record<string, RectMm>>;
  /** The slots of the removable parts. */
  readonly parts: Readonly<Record<string, RectMm>>;
}
