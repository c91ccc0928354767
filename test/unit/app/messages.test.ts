import { describe, expect, it } from 'vitest';
import {
  dismissMessagesAbove,
  enqueueMessage,
  type MessageKind,
  messageQueueStore,
} from '../../../src/app/play/messages/message-queue.ts';
import { overlapArea } from '../../../src/app/play/messages/page-geometry.ts';
import { placeMessage } from '../../../src/app/play/messages/place-message.ts';

describe('the message queue', () => {
  const listKinds = () => messageQueueStore.get().map(({ kind }) => kind);
  const open = (kind: MessageKind) => {
    const close = enqueueMessage({ id: kind, kind, dismiss: () => close() });
    return close;
  };

  it('shows an error immediately, and returns to the coach afterward', () => {
    messageQueueStore.set([]);
    open('coach');
    open('routine');
    const close = open('refused');
    expect(listKinds()).toEqual(['refused', 'coach', 'routine']);
    close();
    expect(listKinds()).toEqual(['coach', 'routine']);
  });

  it('dismisses only the messages that are ahead of the requested one', () => {
    messageQueueStore.set([]);
    for (const kind of ['routine', 'coach', 'introduction', 'warning'] as const) open(kind);
    dismissMessagesAbove('coach');
    expect(listKinds()).toEqual(['coach', 'routine']);
  });
});

describe('placing a message', () => {
  const view = { width: 1366, height: 768 };
  const size = { width: 288, height: 120 };
  const target = { left: 400, top: 300, width: 80, height: 24 };

  it.each(['target', 'related'] as const)('moves away from a %s area that appears beneath it', (kind) => {
    const first = placeMessage(size, target, { target: [target] }, view);
    const place = placeMessage(size, target, { target: [target], [kind]: [target, first] }, view);
    expect(overlapArea(place, first) + overlapArea(place, target)).toBe(0);
  });

  it('goes directly above a toolbar that contains the target', () => {
    const toolbar = { left: 0, top: 640, width: 1054, height: 128 };
    const button = { left: 16, top: 728, width: 120, height: 32 };
    const place = placeMessage(size, button, { target: [button], control: [toolbar] }, view);
    expect(place).toMatchObject({ left: 8, top: 512 });
  });

  it('finds a gap that is not in line with the target', () => {
    const control = [
      { left: 0, top: 0, width: view.width, height: 600 },
      { left: 0, top: 600, width: 900, height: 168 },
    ];
    expect(placeMessage(size, target, { control }, view)).toMatchObject({ left: 908, top: 608 });
  });

  it('covers a display instead of the top bar if it must cover something', () => {
    const topBar = { left: 0, top: 0, width: view.width, height: 60 };
    const display = { left: 0, top: 100, width: view.width, height: view.height - 100 };
    const place = placeMessage(size, topBar, { control: [topBar], display: [display] }, view);
    expect(overlapArea(place, topBar)).toBe(0);
  });

  it('stays off the pager, even if it must then cover the window that contains the target', () => {
    const container = { left: 0, top: 0, width: 1050, height: 768 };
    const pager = { left: 1050, top: 0, width: 316, height: 768 };
    const place = placeMessage(
      size,
      target,
      { target: [target], container: [container], pager: [pager] },
      view,
    );
    expect(overlapArea(place, pager) + overlapArea(place, target)).toBe(0);
  });
});
