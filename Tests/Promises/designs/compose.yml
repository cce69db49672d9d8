services:
  web: {image: web, depends_on: [shop, absent], nonsense: 1}
  shop: {image: shop}
