// The worker's only connection: one MessagePort to the lab's page. Every message has a type.
import { EventEmitter } from "events";

class Page extends EventEmitter {
  #port;

  connect(port) {
    this.#port = port;
    port.onmessage = ({ data }) => this.emit(data.type, data);
  }

  send(message) {
    this.#port.postMessage(message);
  }
}

export const page = new Page();
