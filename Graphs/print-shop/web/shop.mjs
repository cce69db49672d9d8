// The storefront's requests. Try: node web/shop.mjs order A1

const API = `http://127.0.0.1:${process.env.PORT ?? 8080}`;

// Every attempt has the same order id, by which the API recognises a repeat.
async function post(path, orderId) {
  for (let retries = 2; ; retries--) {
    try {
      const response = await fetch(`${API}/${path}/${orderId}`, { method: "POST", signal: AbortSignal.timeout(5000) });
      if (!response.ok) throw new Error(`the shop answered with ${response.status}`);
      return;
    } catch (error) {
      if (retries === 0) throw error;
      await new Promise((resume) => setTimeout(resume, 1000));
    }
  }
}

async function order(orderId) {
  await post("orders", orderId);
}

async function reprint(orderId) {
  await post("reprints", orderId);
}

const [request, orderId] = process.argv.slice(2);
await { order, reprint }[request](orderId);
