import type { ClusterViewModel, MailView } from '#cluster-view';
import { t } from '#i18n';
import type { WallBox, WallRect, WallText } from '#rack/model';
import { describeUsers } from './cards.ts';
import { describeMail } from './mail-text.ts';
import { PADDING, type Sketch, wireFigure } from './sketch.ts';

const USERS = { height: 28, width: 270, widthWithMail: 340 };

function describeStatus({ status, nodes }: ClusterViewModel): string {
  if (status !== 'shown') return t(`cluster-view:status.${status}`);
  const members = nodes.filter(({ state }) => state !== 'NotMember');
  const up = members.filter(({ state }) => state === 'Up' || state === 'Paused').length;
  const silent = members.filter(({ isSilent }) => isSilent).length;
  const text = t('cluster-view:status.nodesUp', { up, count: members.length });
  return silent === 0 ? text : t('cluster-view:status.silent', { text, silent });
}

/** Draws the cluster's name and status, the users and their mail. Returns the users' bounds and all the text. */
export function drawHeader(sketch: Sketch, usersTop: number, mail: MailView | null) {
  const { model, left, width } = sketch;
  const [name, status] = [model.name ?? t('cluster-view:cluster'), describeStatus(model)];
  const { title, tone } = describeUsers(model.users);
  const traffic = mail === null ? null : describeMail(mail);
  const usersWidth = Math.min(width, traffic === null ? USERS.width : USERS.widthWithMail);
  const users = {
    x: left + Math.round((width - usersWidth) * 0.8),
    y: usersTop,
    width: usersWidth,
    height: USERS.height,
  };
  const label: WallText = {
    x: users.x + PADDING,
    y: users.y + users.height / 2,
    width: users.width - 2 * PADDING,
    text: title,
    style: 'title',
    color: tone,
    icon: tone,
    ...(traffic === null
      ? { isCentered: true }
      : { trailing: { text: traffic.text, color: traffic.fill > 0 ? 'warning' : 'dim' } }),
  };
  const heading = { x: left, y: 17, width, text: name, style: 'name', color: 'plain' } as const;
  sketch.figures.push({
    key: 'header',
    bounds: { x: left, y: 0, width, height: usersTop + USERS.height },
    boxes: [{ ...users, color: tone, style: 'tinted' }, ...layoutQueueGauge(users, traffic?.fill ?? 0)],
    wires: [],
    texts: [{ ...heading, trailing: { text: status, color: 'dim' } }, label],
  });
  return { users, summary: `${name}: ${status}. ${title}.${traffic === null ? '' : ` ${traffic.text}.`}` };
}

function layoutQueueGauge({ x, y, width, height }: WallRect, fill: number): readonly WallBox[] {
  const bar = { x: x + PADDING, y: y + height - 5, width: (width - 2 * PADDING) * fill, height: 3 };
  return fill === 0 ? [] : [{ ...bar, color: 'warning', style: 'solid' }];
}

/** Draws one section of the line from the users to the client network. */
export function drawClientPath(sketch: Sketch, users: WallRect, from: number, to: number): void {
  const { total, affected } = sketch.model.users;
  if (total === 0) return;
  const points = [from, to].map((y) => ({ x: users.x + Math.round(users.width / 2), y }));
  sketch.figures.push(
    wireFigure(`clients:${from}`, [
      affected > 0
        ? { points, color: 'alarm', style: 'dashed' }
        : { points, color: 'client', style: 'solid' },
    ]),
  );
}
