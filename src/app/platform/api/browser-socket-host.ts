import type { Socket, SocketHost } from '#classroom';

/** Uses the browser's WebSocket to connect to the server that served this page. */
export const browserSocketHost: SocketHost = {
  open({ opened, heard, closed }): Socket {
    const url = new URL('./class/line', document.baseURI);
    url.protocol = url.protocol === 'https:' ? 'wss:' : 'ws:';
    const socket = new WebSocket(url);
    socket.onopen = opened;
    socket.onmessage = ({ data }) => heard(String(data));
    socket.onclose = closed;
    return {
      send: (text) => {
        if (socket.readyState === WebSocket.OPEN) socket.send(text);
      },
      close: () => socket.close(),
    };
  },
  now: () => Date.now(),
  random: () => Math.random(),
};
