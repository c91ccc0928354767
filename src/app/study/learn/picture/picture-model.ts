import type { LearningModule } from 'virtual:learning-path';
import type { ClusterViewModel, NodeView } from '#cluster-view';
import type { World } from '#domain';
import { type LeafPath, type Resources, translate } from '#i18n';

export type PictureDefinition = NonNullable<LearningModule['introduction'][number]['picture']>;
export type PicturePart = NonNullable<PictureDefinition['subject']>[number];

export type Tone = 'good' | 'warning' | 'alarm' | 'idle';

/** A line of text in a box. */
export interface Line {
  readonly text: string;
  readonly tone?: Tone | undefined;
  /** Set if the line shows a part that is the picture's subject. */
  readonly subject?: PicturePart | undefined;
}

export interface Box {
  readonly title: string;
  readonly lines?: readonly Line[];
  readonly tone?: Tone | undefined;
  readonly shape?: 'disk' | undefined;
  readonly subject?: PicturePart | 'sketch' | undefined;
  /** The content that is drawn inside the box. */
  readonly rows?: readonly Row[];
}

export interface LinkStyle {
  /** An `idle` link is connected but not in use. */
  readonly state?: 'idle' | 'broken' | undefined;
  readonly cable?: 'lan' | 'heartbeat' | 'storage';
  readonly arrow?: 'up' | 'down' | undefined;
  /** Shown at the node's end. */
  readonly port?: string;
}

/** A line between two rows. Its ends are fractions of the row's width. */
export interface Link extends LinkStyle {
  readonly top: number;
  readonly bottom: number;
  readonly portAt?: 'top' | 'bottom';
  /** The text alternative. */
  readonly description: string;
}

/** Boxes of equal width, where null leaves a gap, or the links between two such rows. */
export type Row =
  | {
      readonly boxes: readonly (Box | null)[];
      /** Whether the row stays at the bottom of the box that contains it. */
      readonly isFooter?: boolean;
    }
  | { readonly links: readonly Link[] };

/** A box above or below the nodes, with its links to each node. The offsets separate parallel links. */
export interface Attachment {
  readonly box: Box;
  readonly linksTo: (
    node: NodeView,
  ) => readonly (LinkStyle & { readonly nodeOffset?: number; readonly boxOffset?: number })[];
}

/** The state that a picture is drawn from, and the parts that it shows. */
export interface Scene {
  readonly world: World;
  /** The world before the question's events. */
  readonly start: World;
  readonly model: ClusterViewModel;
  /** Whether the picture shows any of these parts. */
  readonly shows: (...parts: readonly PicturePart[]) => boolean;
  /** Returns the part if it is the picture's subject. */
  readonly asSubject: (part: PicturePart) => PicturePart | undefined;
}

export type LabelKey = LeafPath<Resources['learn']['picture']>;

export const label = (key: LabelKey, params: Readonly<Record<string, string | number>> = {}): string =>
  translate(`learn:picture.${key}`, params);

export const status = (key: LabelKey, tone: Tone): Line => ({ text: label(key), tone });

/** Returns a part's line, or nothing if the picture does not show that part. */
export const lineFor = (scene: Scene, part: PicturePart, text: string, tone?: Tone): readonly Line[] =>
  scene.shows(part) ? [{ text, tone, subject: scene.asSubject(part) }] : [];

/** Returns the center of a box in a row, as a fraction of the row's width. */
export const centerOf = (index: number, count: number): number => (index + 0.5) / count;

/** Returns where a link ends. Arrows that share a target end side by side, so that their heads do not overlap. */
export const spreadArrow = ({ arrow }: LinkStyle, from: number, to: number): number =>
  arrow === undefined ? to : to + (from - to) / 6;

export function describeLink(from: string, to: string, { state, arrow, port }: LinkStyle): string {
  const [first, second] = arrow === 'up' ? [to, from] : [from, to];
  const text = label(`link.${state ?? (arrow === undefined ? 'connected' : 'arrow')}`, { first, second });
  return port === undefined ? text : `${port}: ${text}`;
}

/** Links the pairs of boxes in two rows for which `styleOf` returns a style. */
export function linkRows(
  upper: readonly (Box | null)[],
  lower: readonly (Box | null)[],
  styleOf: (upperIndex: number, lowerIndex: number) => LinkStyle | null,
): Row {
  const links = upper.flatMap((from, upperIndex) =>
    lower.flatMap((to, lowerIndex) => {
      const style = styleOf(upperIndex, lowerIndex);
      if (from === null || to === null || style === null) return [];
      const [top, bottom] = [centerOf(upperIndex, upper.length), centerOf(lowerIndex, lower.length)];
      return {
        ...style,
        top,
        bottom: spreadArrow(style, top, bottom),
        description: describeLink(from.title, to.title, style),
      };
    }),
  );
  return { links };
}
